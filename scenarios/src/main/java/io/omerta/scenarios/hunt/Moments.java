package io.omerta.scenarios.hunt;

import io.omerta.sim.random.RandomStream;
import java.util.concurrent.TimeUnit;

/** When messages arrive in a run, of every so many one. A run may be silent for nearly all of its time, as while a timer of a day runs. */
final class Moments implements MessageWatch {
    private final long[] nanos = new long[1 << 10];
    private int count;
    private long messages;
    private long apart = 1;

    @Override
    public void arrived(long time, int node) {
        if (messages++ % apart != 0) {
            return;
        }
        nanos[count++] = time;
        if (count == nanos.length) {
            count /= 2;
            apart *= 2;
            for (int i = 0; i < count; i++) {
                nanos[i] = nanos[2 * i];
            }
        }
    }

    boolean isEmpty() {
        return count == 0;
    }

    /** A time at which something of a duration begins that lasts over a message. */
    long startMillis(long durationMillis, RandomStream stream) {
        long moment = TimeUnit.NANOSECONDS.toMillis(nanos[stream.nextInt(count)]);
        return Math.max(0, moment - (long) (stream.nextDouble() * durationMillis));
    }
}
