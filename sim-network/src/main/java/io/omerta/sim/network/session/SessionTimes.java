package io.omerta.sim.network.session;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.network.session.check.Interest;
import io.omerta.sim.network.session.check.SessionStep;
import io.omerta.sim.network.session.check.StepWatcher;
import io.omerta.sim.study.Records;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** When each session came how far, as its honest consumer and provider saw it. */
final class SessionTimes implements StepWatcher {
    private static final int CONSUMER = 0;
    private static final int PROVIDER = 1;
    private static final int SERVED = 3;
    private static final double NANOS_PER_SECOND = 1e9;

    /** A column of times. */
    private record Milestone(String column, Predicate<SessionStep> isReached) {
        /** When the machine of a role came into a state. */
        Milestone(String column, String transaction, String role, String state) {
            this(column, step -> step.isOf(transaction) && step.enters(role, state));
        }
    }

    private static final List<Milestone> MILESTONES = List.of(
            new Milestone("locked_s", "00@2", "Consumer", "LOCKED"),
            new Milestone("served_s", "00@2", "Provider", "SERVING"),
            new Milestone("ended_s", "01@2", "Consumer", "ENDED"),
            new Milestone("settled_s", "02@3", "Consumer", "PAID"),
            new Milestone("paid_s", "02@3", "Provider", "CLOSED"),
            new Milestone("failed_s", SessionStep::failsLock));

    private final RentalFailures causes;

    /** The row of each session that is not retired. */
    private final Map<Hash, Integer> sessions = new LinkedHashMap<>();

    private final List<double[]> rows = new ArrayList<>();

    /** By row: why there was no service; empty if there was, or may still be. */
    private final List<String> reasons = new ArrayList<>();

    SessionTimes(RentalFailures causes) {
        this.causes = causes;
    }

    @Override
    public Interest interest(String transaction, ActorModel role) {
        return List.of("Consumer", "Provider").contains(role.name()) ? Interest.ARRIVALS : Interest.NONE;
    }

    @Override
    public void stepped(SessionStep step) {
        int party = step.key().role().equals("Consumer")
                ? CONSUMER
                : step.key().role().equals("Provider") ? PROVIDER : -1;
        if (party < 0 || !step.isArrival()) {
            return;
        }
        int index = sessions.computeIfAbsent(step.key().session(), any -> {
            double[] unknown = new double[2 + MILESTONES.size()];
            Arrays.fill(unknown, Double.NaN);
            rows.add(unknown);
            reasons.add("");
            return rows.size() - 1;
        });
        double[] row = rows.get(index);
        if (step.isOf("00@2") && step.enters("Provider", "SERVING")) {
            reasons.set(index, "");
        } else if (reasons.get(index).isEmpty() || step.enters("Provider", "DECLINED")) {
            reasons.set(index, failure(step, row));
        }
        row[party] = step.node();
        for (int i = 0; i < MILESTONES.size(); i++) {
            Milestone milestone = MILESTONES.get(i);
            if (milestone.isReached().test(step)) {
                row[2 + i] = step.timeNanos() / NANOS_PER_SECOND;
            }
        }
    }

    private String failure(SessionStep step, double[] row) {
        if (step.failsLock()) {
            return causes.ofLock(step);
        }

        if (step.isOf("00@2") && step.enters("Provider", "WAITING")) {
            return "the provider waits until it can rely on the lock";
        }
        if (step.isOf("00@2")
                && step.enters("Provider", "DECLINED")
                && step.machine().variable("consumer") instanceof PeerId consumer) {
            return causes.ofProvider(step.node(), consumer)
                    .orElse("the lock ended before the provider could rely on it");
        }
        if (step.isOf("01@2")
                && step.enters("Consumer", "ENDED")
                && step.machine().variable("reason") instanceof Value.EnumMember reason
                && reason.name().equals("NO_MACHINE")) {
            return Double.isNaN(row[SERVED]) ? "the provider never accepted the lock" : "no VM started";
        }
        return "";
    }

    Records records() {
        List<String> columns = new ArrayList<>(List.of("consumer", "provider"));
        MILESTONES.forEach(milestone -> columns.add(milestone.column()));
        return new Records("sessions", columns, rows.toArray(double[][]::new)).withText("reason", reasons);
    }

    @Override
    public void retire(Hash session) {
        sessions.remove(session);
    }
}
