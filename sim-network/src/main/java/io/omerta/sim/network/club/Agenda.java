package io.omerta.sim.network.club;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import java.util.BitSet;
import java.util.function.IntConsumer;

/** Wakes a club's model at the minutes that its parts ask for, once at each. */
final class Agenda {
    private final EventKernel kernel;
    private final int lastMinute;
    private final int type;
    private final BitSet asked = new BitSet();

    Agenda(EventKernel kernel, int lastMinute, IntConsumer wake) {
        this.kernel = kernel;
        this.lastMinute = lastMinute;
        this.type = kernel.eventType(
                "club: minute",
                (target, source, a, b, c, body) -> wake.accept((int) (kernel.now() / VirtualTime.MINUTE)));
    }

    /** Ignores a minute that is past, or after the club's last. */
    void wakeAt(long minute) {
        if (minute <= lastMinute && minute * VirtualTime.MINUTE >= kernel.now() && !asked.get((int) minute)) {
            asked.set((int) minute);
            kernel.schedule(minute * VirtualTime.MINUTE, 0, type, 0, 0, 0, 0, null);
        }
    }
}
