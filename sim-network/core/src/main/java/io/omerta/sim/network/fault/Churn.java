package io.omerta.sim.network.fault;

import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.law.Law;
import java.util.BitSet;

/**
 * Nodes that come and go: each is up for a session and away for an absence, in turn. At the beginning all are up.
 *
 * @param sessions law of the times that a node is up, nanoseconds
 * @param absences law of the times that it is away, nanoseconds
 * @param loseDurableState whether a node that comes back is as new
 */
public record Churn(long at, long duration, NodeSelector nodes, Law sessions, Law absences, boolean loseDurableState)
        implements ProcessFault {
    public Churn {
        Bounds.time(at, duration);
    }

    @Override
    public void run(BitSet where, Schedule schedule, NodeControl control) {
        BitSet away = new BitSet();
        where.stream().forEach(node -> {
            RandomStream stream = schedule.stream(node);
            schedule.after(nanos(sessions, stream), () -> leave(node, away, stream, schedule, control));
        });
        schedule.atEnd(() -> away.stream().forEach(control::restart));
    }

    @Override
    public boolean neverRests() {
        return duration == FOREVER;
    }

    private void leave(int node, BitSet away, RandomStream stream, Schedule schedule, NodeControl control) {
        away.set(node);
        control.crash(node, loseDurableState);
        schedule.after(nanos(absences, stream), () -> {
            away.clear(node);
            control.restart(node);
            schedule.after(nanos(sessions, stream), () -> leave(node, away, stream, schedule, control));
        });
    }

    private static long nanos(Law law, RandomStream stream) {
        return Math.max(1, (long) law.sample(stream));
    }
}
