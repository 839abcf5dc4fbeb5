package io.omerta.scenarios.search;

import io.omerta.scenarios.live.ModelAccess;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.execute.InconclusiveRun;
import io.omerta.sim.agents.decision.NoDecisionException;
import io.omerta.sim.agents.decision.UndecidedException;
import io.omerta.sim.agents.llm.UnusableModelException;
import io.omerta.sim.agents.search.Search;
import io.omerta.sim.agents.search.SearchSpec;
import io.omerta.sim.replication.CancellationToken;
import org.jspecify.annotations.Nullable;

/** Runs a scenario's search, with access to the language model that advises it, if any. */
public final class ScenarioSearch {
    private ScenarioSearch() {}

    /**
     * What was found; null if not even one run was made.
     *
     * @throws InconclusiveRun if the adviser gives no usable answer
     * @throws InvalidInputException if its server refuses the requests, or its key is missing
     */
    public static Search.@Nullable Found run(Scenario scenario, SearchSpec spec, Search.Run run) {
        return run(scenario, spec, new CancellationToken(), run);
    }

    /** The same for a search that stops waiting for its adviser when it is cancelled. */
    public static Search.@Nullable Found run(
            Scenario scenario, SearchSpec spec, CancellationToken cancellation, Search.Run run) {
        try {
            return Search.of(
                    spec,
                    scenario.seed(),
                    run,
                    ModelAccess.openForSearch(scenario.subject().agents(), System::getenv, cancellation));
        } catch (UndecidedException | NoDecisionException undecided) {
            throw new InconclusiveRun(scenario.name() + ": " + undecided.getMessage(), undecided);
        } catch (UnusableModelException unusable) {
            throw new InvalidInputException(scenario.name() + ": " + unusable.getMessage(), unusable);
        }
    }
}
