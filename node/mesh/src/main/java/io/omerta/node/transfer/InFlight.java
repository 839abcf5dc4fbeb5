package io.omerta.node.transfer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * The fragments that are sent and not acknowledged, and which of them are lost. As in RACK (RFC 8985, 6.2), a fragment is lost if a
 * later one has arrived and a round trip and a reordering allowance have passed. The allowance follows the reordering that is seen.
 */
final class InFlight {
    private static final int ALLOWANCE_ROUND_TRIPS_MAX = 3;
    private static final int ROUND_TRIPS_TO_DECAY = 16;

    /** Lost acknowledgements also make a few fragments look late, so reordering must explain this share of the recent losses. */
    private static final double MISTAKEN_SHARE_MIN = 0.25;

    private static final double LOSS_MEMORY = 0.98;

    /** One transmission of a fragment; transmissions are numbered from 1 by their order. */
    record Piece(Outgoing message, int index, long order, long sentAt) {
        boolean isInFlight() {
            return message.orders[index] == order;
        }
    }

    private final CongestionControl pace;
    private final Deque<Piece> sent = new ArrayDeque<>();
    private int count;
    private long lastOrder;
    private long highestArrived;
    private double recentLosses;
    private double recentMistakes;
    private long allowanceNanos;
    private long allowanceSetAt;

    InFlight(CongestionControl pace) {
        this.pace = pace;
    }

    int count() {
        return count;
    }

    long lastOrder() {
        return lastOrder;
    }

    long highestArrived() {
        return highestArrived;
    }

    void add(Outgoing message, int index, long now) {
        count++;
        message.orders[index] = ++lastOrder;
        message.sentAt[index] = now;
        sent.addLast(new Piece(message, index, lastOrder, now));
    }

    void remove(Outgoing message, int index) {
        if (message.orders[index] != 0) {
            message.orders[index] = 0;
            count--;
        }
    }

    /** @param roundTripNanos that the acknowledgement's time stamp shows */
    void arrived(Outgoing message, int index, long roundTripNanos, long now) {
        Piece presumedLost = message.presumedLost(index);
        // An acknowledgement that comes sooner than a retransmission could cause it is for the original.
        if (presumedLost != null
                && (message.orders[index] == 0 || now - message.sentAt[index] < roundTripNanos * 7 / 8)) {
            overtaken(now - presumedLost.sentAt - pace.roundTripNanos(), now);
            pace.wasNotLost(presumedLost.order);
        } else {
            highestArrived = Math.max(highestArrived, message.orders[index]);
        }
        remove(message, index);
    }

    private void overtaken(long lateNanos, long now) {
        recentMistakes++;
        if (recentMistakes > MISTAKEN_SHARE_MIN * recentLosses) {
            allowanceNanos = Math.min(
                    ALLOWANCE_ROUND_TRIPS_MAX * pace.roundTripNanos(), Math.max(allowanceNanos, lateNanos * 5 / 4));
            allowanceSetAt = now;
        }
    }

    void findLost(long now, Consumer<Piece> lost) {
        long roundTrip = pace.roundTripNanos();
        if (now - allowanceSetAt > ROUND_TRIPS_TO_DECAY * roundTrip) {
            allowanceNanos -= allowanceNanos / 4;
            allowanceSetAt = now;
        }
        long patience = roundTrip + Math.max(roundTrip / 4, allowanceNanos) + Inbox.DELAY_NANOS;
        for (Piece piece = sent.peekFirst(); piece != null; piece = sent.peekFirst()) {
            boolean isLost = piece.isInFlight();
            if (isLost) {
                if (piece.order > highestArrived || now - piece.sentAt < patience) {
                    break;
                }
                remove(piece.message, piece.index);
                piece.message.presumeLost(piece);
                recentLosses = recentLosses * LOSS_MEMORY + 1;
                recentMistakes *= LOSS_MEMORY;
                lost.accept(piece);
            }
            pace.settled(piece.order, isLost);
            sent.removeFirst();
        }
    }

    /** Removes the oldest fragments, to be sent again after a timeout; returns the newest of them first. */
    List<Piece> takeOldest(int countMax) {
        List<Piece> oldest = new ArrayList<>();
        while (oldest.size() < countMax && !sent.isEmpty()) {
            Piece piece = sent.removeFirst();
            if (piece.isInFlight()) {
                remove(piece.message, piece.index);
                oldest.add(0, piece);
            }
        }
        return oldest;
    }

    /** After every fragment was removed. */
    void clear() {
        sent.clear();
    }
}
