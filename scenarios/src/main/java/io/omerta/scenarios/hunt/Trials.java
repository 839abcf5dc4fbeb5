package io.omerta.scenarios.hunt;

import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.scenarios.workload.Attacker;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs drafts within a budget. */
public final class Trials {
    private final Budget budget;
    private final InconclusiveChecks inconclusive = new InconclusiveChecks();

    private final int threads;

    /** One run at a time. */
    public Trials(Budget budget) {
        this(budget, 1);
    }

    /** @param threads how many runs a search makes at once; its result does not depend on that */
    public Trials(Budget budget, int threads) {
        this.budget = budget;
        this.threads = threads;
    }

    int threads() {
        return threads;
    }

    /** Counts a run that was made elsewhere; null for one without a result. */
    void count(@Nullable Trial trial) {
        budget.count();
        if (trial != null) {
            inconclusive.add(trial);
        }
    }

    /** Of all runs so far. */
    public List<InconclusiveChecks.Tally> inconclusive() {
        return inconclusive.all();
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
        Scenario scenario = draft.load();
        Trial trial = scenario == null || !budget.take() ? null : Trial.of(scenario, mostEvents, budget::isOver, watch);
        if (trial != null) {
            inconclusive.add(trial);
        }
        return trial;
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
        for (String key : weakenings(draft)) {
            whole = whole.has(key) ? whole.without(key) : whole;
        }
        Trial shipped = run(whole, mostEvents);
        return shipped != null && shipped.of(property) == null;
    }

    /** Whether a draft has other rules than the shipped ones. */
    static boolean isChanged(ScenarioDraft draft) {
        return weakenings(draft).stream().anyMatch(key -> draft.length(key) > 0);
    }

    private static List<String> weakenings(ScenarioDraft draft) {
        Scenario scenario = draft.load();
        return scenario == null ? List.of() : Attacker.of(scenario).weakeningKeys();
    }
}
