package io.omerta.scenarios.hunt;

import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.sim.network.workload.SessionProtocol;
import io.omerta.sim.network.workload.SessionsSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs drafts within a budget. Most drafts of a hunt share a protocol, and to compile one takes longer than to run a few
 * sessions: each is compiled once.
 */
public final class Trials {
    /** Rules of the protocol with another text. */
    private static final String CHANGES = "workload.changes";

    /** Those, and rules of money that are taken out. */
    private static final List<String> WEAKENINGS = List.of(CHANGES, "workload.without", "workload.metered.without");

    private static final List<String> PROTOCOL = List.of(CHANGES, "workload.parameters");
    private static final int PROTOCOLS_MAX = 50;

    private final Budget budget;
    private final Map<String, SessionProtocol> protocols = new LinkedHashMap<>();

    public Trials(Budget budget) {
        this.budget = budget;
    }

    Budget budget() {
        return budget;
    }

    /**
     * Runs a draft, for one run of the budget if it is valid.
     *
     * @param mostEvents a run with more is broken off
     * @return null if the draft is not valid, came to no result, or if the budget is spent
     */
    @Nullable
    Trial run(ScenarioDraft draft, long mostEvents) {
        return run(draft, mostEvents, ScenarioReplication.UNWATCHED);
    }

    /** The same with somebody watching. */
    @Nullable
    Trial run(ScenarioDraft draft, long mostEvents, ScenarioReplication.TraceWatch watch) {
        Scenario scenario = load(draft);
        return scenario == null || !budget.take() ? null : Trial.of(scenario, mostEvents, budget::isOver, watch);
    }

    /**
     * Whether a draft violates a property because it changes the protocol: by the shipped rules, the same run does not. What
     * they violate as well says nothing of the change.
     */
    boolean isOwedToChanges(ScenarioDraft draft, String property, long mostEvents) {
        if (!isChanged(draft)) {
            return false;
        }
        ScenarioDraft whole = draft;
        for (String key : WEAKENINGS) {
            whole = whole.has(key) ? whole.without(key) : whole;
        }
        Trial shipped = run(whole, mostEvents);
        return shipped != null && shipped.of(property) == null;
    }

    /** Whether a draft has other rules than the shipped ones. */
    static boolean isChanged(ScenarioDraft draft) {
        return WEAKENINGS.stream().anyMatch(key -> draft.length(key) > 0);
    }

    private @Nullable Scenario load(ScenarioDraft draft) {
        ScenarioDraft plain = draft;
        StringBuilder own = new StringBuilder();
        for (String key : PROTOCOL) {
            if (draft.has(key)) {
                own.append(key).append(draft.yaml(key));
                plain = plain.without(key);
            }
        }
        SessionProtocol protocol = protocols.get(own.toString());
        Scenario scenario = protocol == null ? draft.load() : plain.load();
        if (own.length() == 0
                || scenario == null
                || !(scenario.subject() instanceof Subject.Mesh mesh)
                || !(mesh.workload() instanceof SessionsSpec sessions)) {
            return scenario;
        }
        if (protocol == null) {
            if (protocols.size() < PROTOCOLS_MAX) {
                protocols.put(own.toString(), sessions.protocol());
            }
            return scenario;
        }
        SessionProtocol known =
                new SessionProtocol(protocol.known(), sessions.protocol().count(), protocol.changes());
        return scenario.with(
                new Subject.Mesh(mesh.network(), sessions.with(known), mesh.faults(), mesh.recovery(), mesh.agents()));
    }
}
