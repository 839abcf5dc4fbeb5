package io.omerta.sim.network.session;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.language.model.StateModel;
import io.omerta.sim.network.session.check.Interest;
import io.omerta.sim.network.session.check.SessionStep;
import io.omerta.sim.network.session.check.StepWatcher;
import io.omerta.sim.record.Chart;
import io.omerta.sim.study.CountPanel;
import io.omerta.sim.study.Panel;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Why honest consumers gave their locks up. */
final class LockFailures implements StepWatcher {
    /** A provider may give any text as its reason. */
    private static final int REASONS_MAX = 20;

    private final Map<String, Long> byReason = new TreeMap<>();
    private final RentalFailures causes;

    LockFailures(RentalFailures causes) {
        this.causes = causes;
    }

    @Override
    public Interest interest(String transaction, ActorModel role) {
        return transaction.startsWith("00") && role.name().equals("Consumer")
                ? Interest.arrivals(StateModel::terminal)
                : Interest.NONE;
    }

    @Override
    public void stepped(SessionStep step) {
        if (step.failsLock()) {
            String reason = causes.ofLock(step);
            boolean fits = byReason.size() < REASONS_MAX || byReason.containsKey(reason);
            byReason.merge(fits ? reason : "further reasons", 1L, Long::sum);
        }
    }

    Panel panel() {
        return new CountPanel(
                "lock-failures",
                "Why locks failed",
                "Locks of honest consumers that count in sessions.failed, by cause.",
                "reason",
                Chart.Axis.linear("locks", ""),
                List.copyOf(byReason.keySet()),
                "failed",
                byReason.values().stream().mapToDouble(Long::doubleValue).toArray());
    }
}
