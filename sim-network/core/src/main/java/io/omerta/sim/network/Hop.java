package io.omerta.sim.network;

import org.jspecify.annotations.Nullable;

/** The turn of one message on one link, and when its bytes get there. Times are nanoseconds. */
final class Hop {
    enum State {
        /** The link before has not said when the bytes come. */
        UNPLANNED,
        /** Its event will put it into the queue. */
        EXPECTED,
        /** It has a downlink to itself so far, from start to end, and is not in the queue. Its event is the arrival. */
        RESERVED,
        /** In the queue of an uplink; its event is its departure. */
        WAITING,
        /** In the queue, with a start and an end. On a downlink its event is the arrival. */
        BOOKED,
        /** Transmitted or dropped. */
        OVER
    }

    final Transit transit;
    final LinkQueue link;

    /** Its place on the path; 0 is the uplink. */
    final int index;

    State state = State.UNPLANNED;
    long event;

    /** Whether the queue has accepted it once. It is then not refused when it has to queue again. */
    boolean admitted;

    /** On the next link of the path; null on the uplink and the downlink. */
    @Nullable
    Hop next;

    // Its neighbours in the queue, and its number in the order of booking.
    @Nullable
    Hop ahead;

    @Nullable
    Hop behind;

    long ticket;

    /** Propagation from the link before. */
    long delay;

    // The bytes still to come reach the link at an even rate from head to tail.
    long head;
    long tail;
    double bytesToCome;

    /** When the first of the bytes left reaches it: before the head, if the plan changed while they propagated. */
    long firstByte;

    // The link transmits the bytes left from start to end. Until it is booked, the end is a forecast.
    long start;
    long end;
    double bytesLeft;

    // When the bytes left were last counted, and for how long the link had been busy then.
    private long countedAt;
    private long busyAtCount;

    Hop(Transit transit, LinkQueue link, int index, long delay) {
        this.transit = transit;
        this.link = link;
        this.index = index;
        this.delay = delay;
        this.bytesToCome = transit.sizeBytes;
        this.bytesLeft = transit.sizeBytes;
    }

    boolean isQueued() {
        return state == State.WAITING || state == State.BOOKED;
    }

    /** Whether some of its bytes have crossed the link. */
    boolean hasBegun(long now) {
        return bytesLeft < transit.sizeBytes
                || (state == State.BOOKED && start < now)
                || ((state == State.EXPECTED || state == State.RESERVED) && firstByte < now);
    }

    long duration() {
        return link.nanos(bytesLeft);
    }

    /** A link cannot transmit bytes before they reach it. */
    long earliestEnd() {
        return Math.max(Math.max(tail, head + link.nanos(bytesToCome)), firstByte + duration());
    }

    double bytesToComeAfter(long time) {
        if (time <= head) {
            return bytesToCome;
        }
        return time >= tail ? 0 : bytesToCome * (double) (tail - time) / (double) (tail - head);
    }

    /** Subtracts what the link has transmitted of its turn. */
    void countServed(long now) {
        if (state == State.BOOKED && start < now) {
            bytesLeft = now >= end ? 0 : Math.max(0, bytesLeft - link.bytes(now - start));
            start = now;
        }
    }

    /**
     * A turn behind a slower link is put off, although the bytes trickle through all along. Before its plan changes, they are
     * charged to the time for which the link was idle.
     *
     * @return whether that has shortened the turn
     */
    boolean countTrickled(long now) {
        countServed(now);
        long idle = now - Math.max(head, countedAt) - (link.busyNanos(now) - busyAtCount);
        double trickled = idle <= 0 ? 0 : Math.max(0, Math.min(link.bytes(idle), bytesLeft - bytesToComeAfter(now)));
        bytesLeft -= trickled;
        link.charge(link.nanos(trickled));
        markCounted(now);
        return trickled > 0;
    }

    void markCounted(long now) {
        countedAt = now;
        busyAtCount = link.busyNanos(now);
    }
}
