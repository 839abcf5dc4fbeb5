package io.omerta.protocol.peer;

import io.omerta.protocol.wire.PeerId;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Agrees with each neighbour on the {@link Feature}s of their link. Older releases ignore the frame and never answer, so their links
 * use none.
 *
 * <p>The payload is one byte, 1 for an offer and 0 for an answer, and a big-endian 32-bit set of features. Unknown bits and further
 * bytes are ignored, which leaves room for later releases.
 */
final class Negotiation {
    static final long TIMER = -16;
    static final int PAYLOAD_BYTES_MAX = 256;

    /** An offer or its answer may be lost. */
    static final long RETRY_MILLIS = 600_000;

    private static final int PAYLOAD_BYTES = 1 + Integer.BYTES;
    private static final byte ANSWER = 0;
    private static final byte OFFER = 1;

    private final int offered;
    private final TreeMap<PeerId, Integer> agreed = new TreeMap<>();
    private final TreeSet<PeerId> unanswered = new TreeSet<>();
    private boolean isTimerRunning;

    /** @param offered with none, the peer is as silent as an older release */
    Negotiation(Set<Feature> offered) {
        this.offered = offered.stream().mapToInt(Feature::mask).sum();
    }

    boolean uses(PeerId neighbour, Feature feature) {
        return (agreed.getOrDefault(neighbour, 0) & feature.mask()) != 0;
    }

    void join(PeerId neighbour, PeerTurn turn) {
        if (offered != 0) {
            agreed.put(neighbour, 0);
            unanswered.add(neighbour);
            offer(neighbour, turn);
        }
    }

    void leave(PeerId neighbour) {
        agreed.remove(neighbour);
        unanswered.remove(neighbour);
    }

    /** Returns whether the frame settled a link's features. One that overtakes the join is ignored: the join sends an offer. */
    boolean receive(PeerId from, byte[] payload, PeerTurn turn) {
        if (payload.length < PAYLOAD_BYTES) {
            turn.refused(PeerRefusal.NO_FRAME, "features of " + payload.length + " bytes");
            return false;
        }
        if (agreed.replace(from, offered & ByteBuffer.wrap(payload).getInt(1)) == null) {
            return false;
        }
        unanswered.remove(from);
        if (payload[0] == OFFER) {
            send(from, ANSWER, turn);
        }
        return true;
    }

    void retry(PeerTurn turn) {
        isTimerRunning = false;
        unanswered.forEach(neighbour -> offer(neighbour, turn));
    }

    private void offer(PeerId neighbour, PeerTurn turn) {
        send(neighbour, OFFER, turn);
        if (!isTimerRunning) {
            isTimerRunning = true;
            turn.startTimer(TIMER, RETRY_MILLIS);
        }
    }

    private void send(PeerId to, byte step, PeerTurn turn) {
        turn.send(
                to,
                Frame.Kind.FEATURES,
                ByteBuffer.allocate(PAYLOAD_BYTES).put(step).putInt(offered).array());
    }
}
