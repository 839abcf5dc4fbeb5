package io.omerta.node.devnet;

import io.omerta.node.link.Link;
import io.omerta.protocol.wire.PeerId;
import java.util.concurrent.atomic.AtomicInteger;

/** The link of a node that is killed when it has stored what leads to a message, and has not sent that yet. */
final class CutLink implements Link {
    private final Link link;
    private final AtomicInteger messagesLeft = new AtomicInteger(Integer.MAX_VALUE);

    CutLink(Link link) {
        this.link = link;
    }

    /** @param messages that are still sent */
    void cutAfter(int messages) {
        messagesLeft.set(messages);
    }

    boolean isCut() {
        return messagesLeft.get() < 0;
    }

    @Override
    public void send(PeerId to, byte[] message) {
        if (messagesLeft.decrementAndGet() >= 0) {
            link.send(to, message);
        }
    }

    @Override
    public int messageBytesMax() {
        return link.messageBytesMax();
    }

    @Override
    public void close() {
        link.close();
    }
}
