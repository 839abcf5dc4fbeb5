package io.omerta.scenarios.builtin;

import io.omerta.scenarios.load.ScenarioParts;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.workload.Moves;
import io.omerta.scenarios.workload.PlanVocabulary;
import io.omerta.scenarios.workload.ScenarioValues;
import io.omerta.sim.network.workload.SessionsSpec;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Attacks {@code sessions} with one node, and with sessions of its choice. A scenario that has liars of its own gets no other.
 */
record SessionAttacker(SessionsSpec spec, Scenario scenario) implements RuleKeys {
    static final String FAULTY = "workload.faulty";
    static final String LOCKS = "workload.locks";
    static final String MEMBERS = "agents.members";

    /** A search lasts for hours, and needs time after its faults to see the ledgers agree again. */
    private static final FaultBound BOUND = new FaultBound(TimeUnit.MINUTES.toNanos(9), "a search of sessions");

    @Override
    public Optional<FaultBound> faultBound() {
        return Optional.of(BOUND);
    }

    @Override
    public long busyNanos(long wholeNanos) {
        long last = spec.arrivals().sessions() * spec.arrivals().intervalNanos();
        for (SessionsSpec.Lock lock : spec.locks()) {
            last = Math.max(last, lock.atNanos());
        }
        return Math.min(wholeNanos, last + TimeUnit.SECONDS.toNanos(10));
    }

    @Override
    public Control control() {
        return spec.faulty().isEmpty() && scenario.mesh().agents().members().isEmpty()
                ? Control.ANY_ONE
                : Control.DECLARED;
    }

    @Override
    public Moves moves(Moves.Context context) {
        return new SessionMoves(spec, context, busyNanos(context.wholeNanos()));
    }

    @Override
    public PlanVocabulary vocabulary() {
        return new SessionVocabulary(spec.ruleSet(), new ScenarioParts(scenario));
    }

    @Override
    public List<String> messages() {
        return MessageLies.signatures(spec.protocol().transactions());
    }

    @Override
    public List<String> moveKeys() {
        return List.of(FAULTY, MEMBERS);
    }

    /** Sessions that begin, departures from the protocol, and steps of owners. */
    @Override
    public int steps(ScenarioValues values) {
        int steps = values.length(LOCKS) + values.length(FAULTY) + count(values.value("workload.sessions"));
        for (int agent = 0; agent < values.length(MEMBERS); agent++) {
            String member = MEMBERS + "[" + agent + "]";
            steps += values.length(member + ".departures") + values.length(member + ".decides.steps");
            steps += count(values.value(member + ".decides.sessions"));
        }
        return steps;
    }

    private static int count(@Nullable String text) {
        return text == null || !text.matches("[0-9]{1,9}") ? 0 : Integer.parseInt(text);
    }
}
