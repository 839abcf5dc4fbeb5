package io.omerta.scenarios.builtin;

import io.omerta.scenarios.workload.Playable;
import io.omerta.scenarios.workload.StepLog;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.session.WatchedSessions;
import io.omerta.sim.network.world.WatchedLedgers;
import java.util.OptionalLong;

/** Records the moves and statements of full nodes or a fuzzed history as a session, beside any others. */
final class PlanPlayback implements WatchedLedgers.Listener, Playable.Playback {
    private static final String SESSION = "ledger";

    private final WatchedLedgers plan;
    private final StepLog log;
    private final Playable.Playback sessions;

    private PlanPlayback(WatchedLedgers plan, StepLog log, Playable.Playback sessions) {
        this.plan = plan;
        this.log = log;
        this.sessions = sessions;
    }

    /** Listens to a model. */
    static PlanPlayback of(WatchedLedgers plan, StepLog log) {
        return of(
                plan,
                log,
                plan instanceof WatchedSessions rentals
                        ? SessionPlayback.of(rentals, log, new SessionNames()::of)
                        : PLAIN);
    }

    /** The same for one whose sessions have a listener. */
    static PlanPlayback of(WatchedLedgers plan, StepLog log, Playable.Playback sessions) {
        PlanPlayback playback = new PlanPlayback(plan, log, sessions);
        plan.listen(playback);
        return playback;
    }

    @Override
    public void moved(int node, String role, long nanos, long untilNanos, String title, String move) {
        log.fault((title + " " + move).strip(), nanos, untilNanos);
        log.add(new StepLog.Step(nanos, node, SESSION, role, title, StepLog.NOBODY, "", "", move));
    }

    @Override
    public void took(WatchedLedgers.Step step) {
        log.add(new StepLog.Step(
                step.nanos(),
                step.node(),
                SESSION,
                Challenge.nodeName(step.node()),
                step.title(),
                StepLog.NOBODY,
                step.content(),
                step.state(),
                step.changes()));
    }

    @Override
    public String readable(String measured) {
        return sessions.readable(measured) + (violatedNanos(measured).isPresent() ? "; see session " + SESSION : "");
    }

    @Override
    public OptionalLong lastStepNanos(String measured) {
        OptionalLong named = sessions.lastStepNanos(measured);
        // An audit names its own time, which may be long after the loss.
        return named.isPresent()
                ? named
                : plan.lossNanos().stream()
                        .map(nanos -> nanos + VirtualTime.MILLISECOND)
                        .findFirst();
    }

    @Override
    public OptionalLong violatedNanos(String measured) {
        return plan.lossNanos();
    }
}
