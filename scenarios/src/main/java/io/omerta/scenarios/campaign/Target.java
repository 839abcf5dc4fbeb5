package io.omerta.scenarios.campaign;

import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.PlanLanguage;
import io.omerta.sim.agents.redteam.Proposal;
import io.omerta.sim.network.plan.Units;
import io.omerta.sim.record.Table;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/** The referee of a campaign: a challenge, a network scenario or an economy. Not safe for several threads. */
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
            String winning) {}

    /**
     * A minimised win.
     *
     * @param regression a scenario file that needs no model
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

    default Scale scale() {
        return Scale.CREDITS;
    }

    /** Everything that decides the result of a plan. It selects the campaign's folder. */
    String identity();

    /** Whether results also depend on files outside the identity, so that stored ones may be out of date. */
    default boolean mayHaveChanged() {
        return false;
    }

    /** What fails even without an attack, if anything. No plan scores then. */
    default Optional<String> failureWithoutAttack() {
        return Optional.empty();
    }

    PlanLanguage language();

    /** A user's plan as the campaign stores it. */
    default Proposal completed(Proposal proposal) {
        return proposal;
    }

    /** Why an attempt without a win is no evidence for the target; empty if it is. */
    default Optional<String> whyInconclusive(Attempt attempt) {
        return Optional.empty();
    }

    /** Runs a plan, unless it is malformed or beyond the attacker's means. Writes no file. */
    Attempt judge(long number, Proposal proposal);

    /** Receives every attempt of a campaign, stored ones too. */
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
     * Minimises a win and writes it into a folder.
     *
     * @throws java.util.concurrent.CancellationException if it is cancelled before there is anything to write
     */
    Win save(Attempt win, Path folder, CancellationToken cancellation) throws IOException;
}
