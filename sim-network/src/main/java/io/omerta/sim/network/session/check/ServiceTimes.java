package io.omerta.sim.network.session.check;

import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Measures the service of each session from {@link ServiceFacts}, between the steps of its parties. Where a clock is wrong or a
 * party was absent, the doubt is in that party's favour.
 */
final class ServiceTimes {
    /** A consumer notices a dead tunnel after 35 s, and probes it every 10 s. */
    private static final long NOTICED_NANOS = TimeUnit.SECONDS.toNanos(45);

    /** Without its consumer, a VM runs for the minute that was paid ahead and an unpaid one. */
    private static final long UNATTENDED_NANOS = TimeUnit.MINUTES.toNanos(2);

    /** A provider whose clock jumps so far ahead may conclude that it was suspended. */
    private static final long JUMP_NANOS = TimeUnit.SECONDS.toNanos(9);

    private static final class Stopwatch {
        long stepNanos;
        long clockNanos;
        long absentNanos;
        long reachedNanos = Long.MIN_VALUE / 2;
        long servedNanos;
        boolean runs;
    }

    private final ServiceFacts facts;
    private final Map<SessionKey, Stopwatch> watches = new LinkedHashMap<>();

    ServiceTimes(ServiceFacts facts) {
        this.facts = facts;
    }

    /** A consumer or provider of transaction 01 is in this state now. */
    void observe(int node, SessionKey key, MachineView machine, long nowNanos) {
        Stopwatch watch = watches.computeIfAbsent(key, any -> new Stopwatch());
        long elapsed = nowNanos - watch.stepNanos;
        long byClock = facts.clockNanos(node) - watch.clockNanos;
        boolean wasAbsent = facts.absentNanos(node) != watch.absentNanos;
        String state = machine.state().name();
        if (key.role().equals("Provider")) {
            watch.servedNanos +=
                    watch.runs && !wasAbsent && byClock < elapsed + JUMP_NANOS ? Math.min(elapsed, byClock) : 0;
            watch.runs = state.equals("RUNNING") || state.equals("RUNNING_OUT");
        } else if (machine.variable("provider") instanceof PeerId provider && facts.hasVms(provider)) {
            if (facts.reachesVm(node, key.session(), provider)) {
                watch.reachedNanos = nowNanos;
            }
            long most = watch.runs ? Math.max(elapsed, byClock) : 0;
            if (Value.Bool.TRUE.equals(Variables.of(machine, "detached"))) {
                watch.servedNanos += most;
            } else if (wasAbsent || nowNanos - watch.reachedNanos <= NOTICED_NANOS) {
                watch.servedNanos += wasAbsent ? Math.min(most, UNATTENDED_NANOS) : most;
            }
            watch.runs = state.equals("METERED");
        }
        watch.stepNanos = nowNanos;
        watch.clockNanos = facts.clockNanos(node);
        watch.absentNanos = facts.absentNanos(node);
    }

    /** Ends a measurement: the least that a provider has served, or the most that a consumer was served. */
    long stopSeconds(SessionKey key) {
        Stopwatch watch = watches.remove(key);
        return watch == null ? 0 : TimeUnit.NANOSECONDS.toSeconds(Math.max(0, watch.servedNanos));
    }
}
