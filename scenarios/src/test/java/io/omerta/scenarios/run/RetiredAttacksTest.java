package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.AttackFolder;
import io.omerta.scenarios.load.AttackFolder.Entry;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.run.model.CoverageTable;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Verdict;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Retired attacks still run under {@code --only}. Nothing is claimed of them, so a few seeds must do; ShippedAttacksIT runs the others. */
class RetiredAttacksTest {
    @TestFactory
    Stream<DynamicTest> attackTakesPlaceInEachVariantAndNothingIsViolated() {
        return AttackFolder.load(Path.of("attacks"), List.of("replications=3"), List.of("A")).stream()
                .filter(entry -> entry.attack().isRetired())
                .map(entry -> DynamicTest.dynamicTest(entry.attack().id(), () -> check(entry)));
    }

    private static void check(Entry entry) {
        RunOutcome outcome = Runs.run(
                entry.scenario().subject() instanceof Subject.Economy
                        ? ScenarioLoader.load(entry.file(), List.of("replications=1"))
                        : entry.scenario());

        assertEquals(
                List.of(),
                outcome.result().verdicts().stream()
                        .filter(verdict -> verdict.outcome() == Outcome.VIOLATED || checkedNothing(verdict))
                        .map(Verdict::toString)
                        .toList());
        assertEquals(List.of(), outcome.coverage().missed(CoverageTable.ATTACKS));
        assertTrue(
                outcome.attacks().stream().allMatch(trial -> trial.tookPlace().times() > 0));
        assertTrue(outcome.attacks().stream().anyMatch(AttackTrial::isControl), "there is no control");
    }

    /** More seeds would not help. */
    private static boolean checkedNothing(Verdict verdict) {
        return verdict.outcome() == Outcome.INCONCLUSIVE && verdict.measured().startsWith("observed in 0 of");
    }
}
