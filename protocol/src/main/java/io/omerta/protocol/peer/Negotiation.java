package io.omerta.protocol.peer;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.wire.PeerId;
import java.nio.ByteBuffer;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Agrees with each neighbour that their link compares member lists. An offer also tells that its sender has started anew.
 *
 * <p>The payload is one byte, 1 for an offer and 0 for an answer, and a big-endian 32-bit set of features. Unknown bits and further
 * bytes are ignored, which leaves room for later releases.
 */
final class Negotiation {
    static final long TIMER = -16;
    static final int PAYLOAD_BYTES_MAX = 256;

    /** An offer or its answer may be lost. */
    private static final long RETRY_MILLIS = 600_000;

    private static final int PAYLOAD_BYTES = 1 + Integer.BYTES;
    private static final byte ANSWER = 0;
    private static final byte OFFER = 1;

    /** The only feature. The two bits below it are taken. */
    private static final int MEMBER_LISTS = 1 << 2;

    /** By neighbour. */
    private final TreeMap<PeerId, Boolean> comparesLists = new TreeMap<>();

    private final TreeSet<PeerId> unanswered = new TreeSet<>();
    private boolean isTimerRunning;

    boolean comparesLists(PeerId neighbour) {
        return comparesLists.getOrDefault(neighbour, false);
    }

    void join(PeerId neighbour, PeerTurn turn) {
        comparesLists.put(neighbour, false);
        unanswered.add(neighbour);
        offer(neighbour, turn);
    }

    void leave(PeerId neighbour) {
        comparesLists.remove(neighbour);
        unanswered.remove(neighbour);
    }

    /** Returns whether the frame settled a link's features. One that overtakes the join is ignored: the join sends an offer. */
    boolean receive(PeerId from, byte[] payload, PeerTurn turn) {
        if (payload.length < PAYLOAD_BYTES) {
            turn.refused(PeerRefusal.NO_FRAME, "features of " + payload.length + " bytes");
            return false;
        }
        if (comparesLists.replace(from, (ByteBuffer.wrap(payload).getInt(1) & MEMBER_LISTS) != 0) == null) {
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

    private static void send(PeerId to, byte step, PeerTurn turn) {
        byte[] payload = ByteBuffer.allocate(PAYLOAD_BYTES)
                .put(step)
                .putInt(MEMBER_LISTS)
                .array();
        turn.send(to, Frame.Kind.FEATURES, new Parcel.Bytes(payload));
    }
}
