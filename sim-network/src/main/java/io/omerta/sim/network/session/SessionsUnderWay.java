package io.omerta.sim.network.session;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.network.session.check.Interest;
import io.omerta.sim.network.session.check.SessionStep;
import io.omerta.sim.network.session.check.StepWatcher;
import io.omerta.sim.record.Chart;
import io.omerta.sim.study.LevelPanel;
import io.omerta.sim.study.LevelTimeline;
import io.omerta.sim.study.Panel;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** How many sessions have begun and are neither settled nor given up, as their honest consumers see it. */
final class SessionsUnderWay implements StepWatcher {
    /** States of a consumer after which nothing more can come of a session. */
    private static final Set<String> ENDS = new LinkedHashSet<>(List.of("PAID", "UNCLOSED", "FAILED"));

    private final LevelTimeline level = new LevelTimeline(0);
    private final Set<Hash> open = new LinkedHashSet<>();
    private final Set<Hash> closed = new LinkedHashSet<>();

    @Override
    public Interest interest(String transaction, ActorModel role) {
        return role.name().equals("Consumer")
                ? Interest.arrivals(state -> ENDS.contains(state.name()))
                        .andLeaving(state -> state.name().equals("IDLE"))
                        .andOn(Interest.Occasion.FIRST_STEP)
                : Interest.NONE;
    }

    @Override
    public void stepped(SessionStep step) {
        if (!step.isArrival() || !step.key().role().equals("Consumer")) {
            return;
        }
        Hash session = step.key().session();
        if (ENDS.contains(step.state())) {
            open.remove(session);
            closed.add(session);
        } else if (!step.state().equals("IDLE") && !closed.contains(session)) {
            open.add(session);
        }
        level.set(step.timeNanos(), open.size());
    }

    Panel panel(long endNanos) {
        return level.panel(
                new LevelPanel.Subject(
                        "sessions-under-way",
                        "Sessions under way",
                        "Sessions that have begun and are neither settled nor given up; mean over the replications that had not ended.",
                        Chart.Axis.linear("sessions", ""),
                        0,
                        Double.POSITIVE_INFINITY),
                endNanos);
    }

    @Override
    public void retire(Hash session) {
        closed.remove(session);
    }
}
