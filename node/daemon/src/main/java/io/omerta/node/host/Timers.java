package io.omerta.node.host;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The running timers of one machine: the earliest fires first, of two at one time the one that was started first. */
final class Timers {
    /**
     * @param dueNanos by {@link HostClock#elapsedNanos}
     * @param run number of this start
     */
    private record Running(long name, long dueNanos, long run) {
        /** By differences, since that clock may begin anywhere. */
        static final Comparator<Running> BY_TIME =
                (a, b) -> a.dueNanos == b.dueNanos ? Long.compare(a.run, b.run) : Long.signum(a.dueNanos - b.dueNanos);
    }

    private final Map<Long, Running> byName = new HashMap<>();
    private final TreeSet<Running> byTime = new TreeSet<>(Running.BY_TIME);
    private long runs;

    void start(long name, long dueNanos) {
        cancel(name);
        Running running = new Running(name, dueNanos, runs++);
        byName.put(name, running);
        byTime.add(running);
    }

    void cancel(long name) {
        Running running = byName.remove(name);
        if (running != null) {
            byTime.remove(running);
        }
    }

    int size() {
        return byName.size();
    }

    /** When the next one is due, or null if none runs. */
    @Nullable
    Long nextDueNanos() {
        return byTime.isEmpty() ? null : byTime.first().dueNanos();
    }

    /** Takes out the next one; its name. */
    long takeNext() {
        Running next = byTime.first();
        cancel(next.name());
        return next.name();
    }
}
