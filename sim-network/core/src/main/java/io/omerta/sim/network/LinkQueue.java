package io.omerta.sim.network;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One direction of a link: its rate, and the turns that are booked on it, first in, first out. */
final class LinkQueue {
    private double nanosPerByte;
    private double rateFactor = 1;
    private @Nullable Hop first;
    private @Nullable Hop last;
    private long freeNanos;
    private long bookedNanos;

    /** Whether its turns have to be booked again. */
    boolean stale;

    LinkQueue(double nanosPerByte) {
        this.nanosPerByte = nanosPerByte;
    }

    /** @param factor the new rate as a fraction of the full one */
    void setRate(long now, double newNanosPerByte, double factor) {
        release(now);
        if (first != null) {
            first.countServed(now);
        }
        nanosPerByte = newNanosPerByte;
        rateFactor = factor;
    }

    long nanos(double bytes) {
        return Links.nanos(bytes, nanosPerByte);
    }

    double bytes(long nanos) {
        return (double) nanos / nanosPerByte;
    }

    /** When the last turn ends. */
    long freeNanos() {
        return freeNanos;
    }

    /** A buffer holds bytes: those that the link sends in the given time at its full rate. */
    boolean isFull(long atNanos, long bufferNanos) {
        return (double) (freeNanos - atNanos) * rateFactor > (double) bufferNanos;
    }

    /** For how long it has transmitted so far. Not for uplinks, whose turns may have gaps. */
    long busyNanos(long now) {
        return bookedNanos - Math.max(0, freeNanos - now);
    }

    /** Counts past idle time as used. */
    void charge(long nanos) {
        bookedNanos += nanos;
    }

    /** Gives a hop the next turn. */
    void book(Hop hop, long notBefore) {
        hop.start = Math.max(notBefore, freeNanos);
        hop.end = Math.max(hop.start + hop.duration(), hop.tail);
        freeNanos = hop.end;
        bookedNanos += hop.end - hop.start;
        if (last == null) {
            first = hop;
        } else {
            last.behind = hop;
        }
        last = hop;
    }

    /** Forgets the turns that have ended. */
    void release(long now) {
        while (first != null && first.end <= now && first.state != Hop.State.WAITING) {
            Hop ended = first;
            ended.state = Hop.State.OVER;
            first = ended.behind;
            ended.behind = null;
        }
        if (first == null) {
            last = null;
        }
    }

    /** The turns that have not ended, in order. */
    List<Hop> turns(long now) {
        List<Hop> turns = new ArrayList<>();
        for (Hop hop = current(now); hop != null; hop = hop.behind) {
            turns.add(hop);
        }
        return turns;
    }

    /** The first turn that has not ended. */
    @Nullable
    Hop current(long now) {
        release(now);
        return first;
    }

    /** Empties the queue and returns its turns. */
    List<Hop> clear(long now) {
        List<Hop> turns = turns(now);
        turns.forEach(hop -> hop.behind = null);
        bookedNanos = busyNanos(now);
        freeNanos = Math.min(freeNanos, now);
        first = null;
        last = null;
        return turns;
    }
}
