package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.AttackFolder;
import io.omerta.scenarios.load.AttackFolder.Entry;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Every shipped attack with a few seeds: it takes place, is resisted, and succeeds without the defence. */
class ShippedAttacksTest {
    /** Too few for what is claimed of means, which is then inconclusive. */
    private static final String SEEDS = "replications=3";

    private static final List<Entry> ATTACKS = AttackFolder.load(folder(), List.of(SEEDS), List.of());

    @TestFactory
    Stream<DynamicTest> attackTakesPlaceInEachVariantAndNothingIsViolated() {
        return ATTACKS.stream()
                .map(entry -> DynamicTest.dynamicTest(entry.attack().id(), () -> check(entry)));
    }

    @Test
    void everyAttackOfTheCatalogueIsThere() {
        List<String> numbers = ATTACKS.stream()
                .map(entry -> entry.attack().id().replaceFirst("-.*", ""))
                .filter(id -> !id.startsWith("E") && !id.startsWith("P"))
                .distinct()
                .toList();

        Stream<String> ofVersion1 = IntStream.rangeClosed(1, 22).mapToObj(number -> "A" + number);
        Stream<String> ofVersion2 = IntStream.rangeClosed(1, 31).mapToObj(number -> "S" + number);
        assertEquals(Stream.concat(ofVersion1, ofVersion2).toList(), numbers);
    }

    /** Whole peers talk all day, and what is retired is not claimed any more: one seed of those has to do. */
    private static Scenario scenario(Entry entry) {
        boolean isLong = entry.scenario().subject() instanceof Subject.Mesh mesh
                && mesh.workload() instanceof SessionsSpec sessions
                && sessions.isMetered();
        return isLong || entry.attack().isRetired() && entry.scenario().subject() instanceof Subject.Economy
                ? ScenarioLoader.load(entry.file(), List.of("replications=1"))
                : entry.scenario();
    }

    private static void check(Entry entry) {
        RunOutcome outcome = Runs.run(scenario(entry));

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

    /** More seeds would not help, and the suite would be inconclusive. */
    private static boolean checkedNothing(Verdict verdict) {
        return verdict.outcome() == Outcome.INCONCLUSIVE && verdict.measured().startsWith("observed in 0 of");
    }

    private static Path folder() {
        Path current = Path.of("").toAbsolutePath();
        Path module = Files.exists(current.resolve("scenarios")) ? current.resolve("scenarios") : current;
        return module.resolve("attacks");
    }
}
