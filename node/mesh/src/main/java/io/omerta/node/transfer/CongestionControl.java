package io.omerta.node.transfer;

/**
 * How fast a path is sent to: a window of pieces that may be on their way, spread over a round trip. The window shrinks by
 * three tenths when a twentieth of a round's pieces is lost while round trips are longer than they could be, as they are
 * where a queue is full; without such a queue when a fifth is, or when {@link LossRate} finds congestion over several rounds.
 * It also shrinks while a queue holds a second or more, as those of some modems do without dropping anything; a queue
 * that stays when the window is at its smallest is somebody else's, and counts as part of the path. Otherwise it grows.
 * It never falls below the ten that RFC 6928 lets everybody begin with, nor grows far beyond the bandwidth-delay product.
 */
final class CongestionControl {
    static final int WINDOW_MIN = 10;

    /** A lower cap would starve beside TCP in a long queue. */
    private static final int CAP_MIN = 512;

    private static final int CAP_MAX = 4_096;

    /** What the cap allows beyond one round trip finds a higher rate, and otherwise stands in the queue. */
    private static final double CAP_ROUND_TRIPS = 1.25;

    private static final long JITTER_NANOS = 20_000_000;

    /** The share of the highest measured rate that is remembered a round later. */
    private static final double RATE_MEMORY = 0.95;

    private static final double LOSS_WITH_QUEUE = 0.05;
    private static final double LOSS_WITHOUT_QUEUE = 0.2;
    private static final double SHRINKING = 0.7;
    private static final int BURST = 16;
    private static final long MILLI = 1_000_000;
    private static final long QUEUE_NANOS_MAX = 1_000 * MILLI;
    private static final int ROUNDS_TO_BLAME_OTHERS = 8;
    private static final long INITIAL_ROUND_TRIP = 100 * MILLI;

    private final LossRate loss = new LossRate();
    private double piecesPerNano;
    private double window = 2 * WINDOW_MIN;
    private boolean probing = true;
    private long smoothed;
    private long variation;
    private long shortest = Long.MAX_VALUE;

    /** The round trip without a queue of this side's making. */
    private long unloaded = Long.MAX_VALUE;

    private int bloatedRoundsAtMinimum;

    /** The last piece of the current round, by order of sending. */
    private long roundEnd;

    /** How many pieces arrived in the round that last shrank the window. */
    private int capacity;

    private long shrunkAtOrder;
    private int lossesToRefute;
    private long roundBeganAt;
    private int arrivedInRound;
    private int lostInRound;

    /** How many pieces may be sent at once; grows with time. */
    private double credit = BURST;

    private long creditAt;

    int window() {
        return (int) window;
    }

    /** Estimated time from sending a piece to its acknowledgement. */
    long roundTripNanos() {
        return smoothed == 0 ? INITIAL_ROUND_TRIP : smoothed;
    }

    /** After how long without any acknowledgement something is repeated (RFC 9002, 6.2.1). */
    long timeoutNanos() {
        return smoothed == 0
                ? 3 * INITIAL_ROUND_TRIP
                : smoothed + Math.max(4 * variation, 2 * MILLI) + Inbox.DELAY_NANOS;
    }

    /** When the next piece may be sent. */
    long nextAt(long now) {
        earn(now);
        return credit >= 1 ? now : now + 1 + (long) ((1 - credit) * interval());
    }

    void sent(long now) {
        earn(now);
        credit--;
    }

    private void earn(long now) {
        credit = Math.min(BURST, credit + (now - creditAt) / (double) interval());
        creditAt = now;
    }

    /** Of pieces that are spread evenly: by the shortest round trip, since the window already holds back a slow path. */
    private long interval() {
        long roundTrip = shortest == Long.MAX_VALUE ? INITIAL_ROUND_TRIP : shortest;
        return 1 + (long) (roundTrip / (1.25 * window));
    }

    void measured(long roundTrip) {
        shortest = Math.min(shortest, roundTrip);
        unloaded = Math.min(unloaded, roundTrip);
        if (smoothed == 0) {
            smoothed = Math.max(1, roundTrip);
            variation = roundTrip / 2;
        } else {
            variation += (Math.abs(smoothed - roundTrip) - variation) / 4;
            smoothed = Math.max(1, smoothed + (roundTrip - smoothed) / 8);
        }
    }

    /** Takes the fate of each transmission, in their order. */
    void settled(long order, boolean isLost) {
        lostInRound += isLost ? 1 : 0;
        if (order > shrunkAtOrder) { // else the window has already answered for it
            loss.settled(isLost);
        }
    }

    /** A transmission that was counted as lost has arrived. If most did that ended slow start, it goes on. */
    void wasNotLost(long order) {
        if (lossesToRefute > 0 && order <= shrunkAtOrder && --lossesToRefute == 0) {
            probing = true;
        }
        lostInRound = Math.max(0, lostInRound - 1);
        loss.wasNotLost();
    }

    /** Slow near the window that last filled the path, as in CUBIC: loss shows only two rounds after it is caused. */
    private double growth() {
        double distance = loss.isPathLossy() ? window : Math.abs(window - capacity);
        return Math.max(1, Math.min(window / 16, distance / 4));
    }

    private double cap() {
        return Math.max(CAP_MIN, Math.min(CAP_MAX, piecesPerNano * (CAP_ROUND_TRIPS * shortest + JITTER_NANOS)));
    }

    /**
     * Pieces have been acknowledged.
     *
     * @param highestOrder of the latest of them
     * @param latestOrder of the piece that was sent last
     * @param full whether there was more to send than the window let through
     */
    void arrived(int pieces, long highestOrder, long latestOrder, boolean full, long now) {
        arrivedInRound += pieces;
        boolean bloated = smoothed - QUEUE_NANOS_MAX > unloaded;
        if (probing && full && !bloated) {
            window = Math.min(cap(), window + pieces);
        }
        if (highestOrder < roundEnd) {
            return;
        }
        piecesPerNano =
                Math.max(RATE_MEMORY * piecesPerNano, arrivedInRound / Math.max(shortest + 1.0, now - roundBeganAt));
        boolean queue = smoothed > shortest + shortest / 4 + MILLI;
        double tolerated = queue ? LOSS_WITH_QUEUE : LOSS_WITHOUT_QUEUE;
        // Slow start ends with heavy loss, so it need not heed light loss.
        boolean congested = loss.endRound() && (!probing || window >= CAP_MIN);
        if (bloated || congested || (lostInRound > 1 && lostInRound > tolerated * (arrivedInRound + lostInRound))) {
            lossesToRefute = probing && !bloated ? lostInRound / 2 + 1 : 0;
            window = Math.max(WINDOW_MIN, window * SHRINKING);
            loss.shrunk(window(), !probing);
            // Lingering at a long queue that is full would leave TCP too little.
            capacity = probing || queue ? 0 : arrivedInRound;
            shrunkAtOrder = latestOrder;
            probing = false;
        } else if (full && !probing) {
            window = Math.min(cap(), window + growth());
        }
        bloatedRoundsAtMinimum = bloated && window == WINDOW_MIN ? bloatedRoundsAtMinimum + 1 : 0;
        if (bloatedRoundsAtMinimum == ROUNDS_TO_BLAME_OTHERS) {
            unloaded = smoothed;
            probing = true;
        }
        roundEnd = latestOrder + 1;
        roundBeganAt = now;
        arrivedInRound = 0;
        lostInRound = 0;
    }

    /** Nothing has come back for several timeouts: the path is as good as new. */
    void collapse() {
        window = WINDOW_MIN;
        piecesPerNano = 0;
        probing = true;
        shortest = Long.MAX_VALUE;
        unloaded = Long.MAX_VALUE;
    }
}
