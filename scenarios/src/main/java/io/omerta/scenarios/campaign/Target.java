package io.omerta.scenarios.campaign;

import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.network.plan.Units;
import io.omerta.sim.record.Table;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/** What a campaign attacks in one world. Not safe for several threads. */
public interface Target {
    /**
     * How a report presents the target.
     *
     * @param facts rows of the summary, each a name and a value
     * @param property the id of the report's verdict
     * @param winning follows "Attempt 3 "
     */
    record Heading(
            String name,
            String title,
            String description,
            String yaml,
            List<List<String>> facts,
            String property,
            String statement,
            String winning) {
        public static Heading of(Scenario scenario, List<List<String>> facts, String statement) {
            return new Heading(
                    scenario.name(),
                    scenario.title(),
                    scenario.description(),
                    scenario.resolvedYaml(),
                    facts,
                    "withstands-attack",
                    statement,
                    "wins");
        }
    }

    /**
     * A minimised win.
     *
     * @param regression a scenario file that needs no model; if it has variants, the last one loses
     */
    record Win(String summary, Path regression, List<Table> details) {}

    /**
     * How a report shows scores.
     *
     * @param text of a score in millionths of the unit
     */
    record Scale(String unit, String caption, LongFunction<String> text) {
        static final Scale CREDITS = new Scale(
                "cr", "The score is the honest loss minus the guaranteed bound. A score above 0 wins.", Units::credits);
    }

    Heading heading();

    /** Whether results also depend on files that do not select the campaign's folder, so that stored ones may be out of date. */
    default boolean mayHaveChanged() {
        return false;
    }

    default Scale scale() {
        return Scale.CREDITS;
    }

    /** Receives every attempt, stored ones too. */
    default void counted(Attempt attempt) {}

    /** Why the attempts so far cannot show that the target holds. */
    default Optional<String> doubt() {
        return Optional.empty();
    }

    /** Writes what is worth keeping beside a win, and returns rows for the summary. */
    default List<List<String>> keep(Path folder) throws IOException {
        return List.of();
    }

    /**
     * Minimises a win and writes it.
     *
     * @throws java.util.concurrent.CancellationException if it is cancelled before there is anything to write
     */
    Win save(Attempt win, Path folder, CancellationToken cancellation) throws IOException;
}
