package io.omerta.node.peer;

import io.omerta.node.link.LinkListener;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;

/** Holds back what a link brings while it is being opened: the peer's greetings and answers would be lost. */
final class HeldListener implements LinkListener {
    /** Later messages are dropped, as a network may drop them. */
    private static final int MESSAGES_MAX = 256;

    private final LinkListener listener;
    private final List<Runnable> held = new ArrayList<>();
    private volatile boolean isReleased;

    HeldListener(LinkListener listener) {
        this.listener = listener;
    }

    synchronized void release() {
        held.forEach(Runnable::run);
        held.clear();
        isReleased = true;
    }

    @Override
    public void received(PeerId from, byte[] message) {
        pass(() -> listener.received(from, message), MESSAGES_MAX);
    }

    @Override
    public void joined(PeerId peer) {
        pass(() -> listener.joined(peer), Integer.MAX_VALUE);
    }

    @Override
    public void left(PeerId peer) {
        pass(() -> listener.left(peer), Integer.MAX_VALUE);
    }

    private void pass(Runnable event, int heldMax) {
        if (isReleased || !hold(event, heldMax)) {
            event.run();
        }
    }

    private synchronized boolean hold(Runnable event, int heldMax) {
        if (!isReleased && held.size() < heldMax) {
            held.add(event);
        }
        return !isReleased;
    }
}
