package io.omerta.sim.network;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** One direction of a link: its rate, and the turns that are booked on it, first in, first out. */
final class LinkQueue {
    /** The ticket of the first turn ever. */
    static final long ALL = 0;

    private static final long NONE = Long.MAX_VALUE;

    private double nanosPerByte;
    private double rateFactor = 1;
    private @Nullable Hop first;
    private @Nullable Hop last;
    private long freeNanos;
    private long bookedNanos;

    private long tickets;

    /** The first turn that has to be booked again. Changes mostly affect the last few turns of a long queue. */
    private long staleTicket = NONE;

    /** The reserved turns, in order of time and linked by {@link Hop#behind}. They lie behind the queue and never overlap. */
    private @Nullable Hop reserved;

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

    /** The buffer that a wait takes, which is less while the link is throttled. */
    long bufferNanos(long waitNanos) {
        return (long) (waitNanos * rateFactor);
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
        hop.ticket = tickets++;
        hop.ahead = last;
        if (last == null) {
            first = hop;
        } else {
            last.behind = hop;
        }
        last = hop;
    }

    /** Reserves a turn if nothing else has that time, and few are before it. */
    boolean reserve(Hop hop, long start, long end) {
        Hop before = null;
        Hop after = reserved;
        for (int passed = 0; after != null && after.end <= start && passed < Reservations.MOST; passed++) {
            before = after;
            after = after.behind;
        }
        if (start < freeNanos || (after != null && (after.start < end || after.end <= start))) {
            return false;
        }
        hop.start = start;
        hop.end = end;
        hop.state = Hop.State.RESERVED;
        hop.behind = after;
        if (before == null) {
            reserved = hop;
        } else {
            before.behind = hop;
        }
        return true;
    }

    /** The first reserved turn. */
    @Nullable
    Hop reserved() {
        return reserved;
    }

    void unreserve(Hop hop) {
        Hop before = null;
        for (Hop each = reserved; each != null && !each.equals(hop); each = each.behind) {
            before = each;
        }
        if (before == null) {
            reserved = hop.behind;
        } else {
            before.behind = hop.behind;
        }
        hop.behind = null;
    }

    /** Forgets the turns that have ended. */
    void release(long now) {
        while (first != null && first.end <= now && first.state != Hop.State.WAITING) {
            first.state = Hop.State.OVER;
            unlink(first);
        }
    }

    /** The first turn that has not ended. */
    @Nullable
    Hop current(long now) {
        release(now);
        return first;
    }

    /** Notes that the turns from this one on have to be booked again, and returns whether none had to before. */
    boolean markStale(long ticket) {
        boolean wasSound = staleTicket == NONE;
        staleTicket = Math.min(staleTicket, ticket);
        return wasSound;
    }

    Deque<Hop> removeStale(long now) {
        long ticket = staleTicket;
        staleTicket = NONE;
        return removeFrom(ticket, now);
    }

    /** Removes the turns from this one on that have not ended, and returns them in order. */
    Deque<Hop> removeFrom(long ticket, long now) {
        release(now);
        long busyNanos = busyNanos(now);
        Deque<Hop> removed = new ArrayDeque<>();
        while (last != null && last.ticket >= ticket) {
            removed.addFirst(last);
            unlink(last);
        }
        freeNanos = last == null ? Math.min(freeNanos, now) : last.end;
        bookedNanos = busyNanos + Math.max(0, freeNanos - now);
        return removed;
    }

    private void unlink(Hop hop) {
        if (hop.ahead == null) {
            first = hop.behind;
        } else {
            hop.ahead.behind = hop.behind;
        }
        if (hop.behind == null) {
            last = hop.ahead;
        } else {
            hop.behind.ahead = hop.ahead;
        }
        hop.ahead = null;
        hop.behind = null;
    }
}
