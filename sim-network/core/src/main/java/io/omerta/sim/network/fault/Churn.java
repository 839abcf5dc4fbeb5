package io.omerta.sim.network.fault;

import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.law.Weibull;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Nodes that come and go: each is up for a session and away for an absence, in turn.
 *
 * @param sessions law of the times that a node is up, nanoseconds
 * @param absences law of the times that it is away, nanoseconds
 * @param loseDurableState whether a node that comes back is as new
 * @param start null if the scenario does not choose: all are online
 */
public record Churn(
        long at,
        long duration,
        NodeSelector nodes,
        Weibull sessions,
        Weibull absences,
        boolean loseDurableState,
        @Nullable Start start)
        implements ProcessFault {
    /** The state of the nodes when the fault begins. */
    public enum Start {
        /** Each begins a session. */
        ONLINE,
        /** As if it had always been going on: each is somewhere within a session or an absence. */
        STATIONARY
    }

    public Churn {
        Bounds.time(at, duration);
    }

    @Override
    public void run(BitSet where, Schedule schedule, NodeControl control) {
        BitSet away = new BitSet();
        where.stream().forEach(node -> {
            RandomStream stream = schedule.stream(node);
            if (start != Start.STATIONARY) {
                stay(node, sessions.sample(stream), away, stream, schedule, control);
            } else if (stream.nextBernoulli(onlineShare())) {
                stay(node, sessions.sampleResidual(stream), away, stream, schedule, control);
            } else {
                leave(node, absences.sampleResidual(stream), away, stream, schedule, control);
            }
        });
        if (at == 0 && !away.isEmpty()) {
            // The workload has started at this instant, but these nodes were never there to send anything.
            control.dropCrashedInFlight(away);
        }
        schedule.atEnd(() -> away.stream().forEach(control::restart));
    }

    @Override
    public boolean neverRests() {
        return duration == FOREVER;
    }

    /** The share of nodes that are online in the long run. */
    public double onlineShare() {
        return sessions.mean() / (sessions.mean() + absences.mean());
    }

    /** By what fraction a start with all online raises the mean number online during this time; exact for exponential periods. */
    public double excessOnline(long nanos) {
        double relaxations = (double) nanos / (onlineShare() * absences.mean());
        return absences.mean() / sessions.mean() * -StrictMath.expm1(-relaxations) / relaxations;
    }

    private void stay(
            int node, double nanos, BitSet away, RandomStream stream, Schedule schedule, NodeControl control) {
        schedule.after(
                Math.max(1, (long) nanos), () -> leave(node, absences.sample(stream), away, stream, schedule, control));
    }

    private void leave(
            int node, double nanos, BitSet away, RandomStream stream, Schedule schedule, NodeControl control) {
        away.set(node);
        control.crash(node, loseDurableState);
        schedule.after(Math.max(1, (long) nanos), () -> {
            away.clear(node);
            control.restart(node);
            stay(node, sessions.sample(stream), away, stream, schedule, control);
        });
    }
}
