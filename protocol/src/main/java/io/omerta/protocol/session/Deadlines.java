package io.omerta.protocol.session;

import java.util.Arrays;

/** When the timers of one machine that are armed run out, by the node's clock. Few are at one time. */
final class Deadlines {
    /** What is to be done for an armed timer. */
    @FunctionalInterface
    interface Visitor {
        void visit(int timer, long deadlineNanos);
    }

    /** A bit for each timer. */
    private long armed;

    /** In the order of the timers. */
    private long[] nanos = new long[2];

    void arm(int timer, long deadlineNanos) {
        int place = place(timer);
        if (!isArmed(timer)) {
            int count = Long.bitCount(armed);
            if (count == nanos.length) {
                nanos = Arrays.copyOf(nanos, 2 * count);
            }
            for (int i = count; i > place; i--) {
                nanos[i] = nanos[i - 1];
            }
            armed |= 1L << timer;
        }
        nanos[place] = deadlineNanos;
    }

    /** Forgets a timer; false if it was not armed. */
    boolean disarm(int timer) {
        if (!isArmed(timer)) {
            return false;
        }
        armed &= ~(1L << timer);
        for (int i = place(timer); i < Long.bitCount(armed); i++) {
            nanos[i] = nanos[i + 1];
        }
        return true;
    }

    void forEach(Visitor visitor) {
        for (long left = armed; left != 0; left &= left - 1) {
            int timer = Long.numberOfTrailingZeros(left);
            visitor.visit(timer, nanos[place(timer)]);
        }
    }

    private boolean isArmed(int timer) {
        return timer >= 0 && timer < Long.SIZE && (armed >>> timer & 1) != 0;
    }

    private int place(int timer) {
        return Long.bitCount(armed & ((1L << timer) - 1));
    }
}
