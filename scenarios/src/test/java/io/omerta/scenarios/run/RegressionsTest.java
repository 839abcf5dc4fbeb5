package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Every scenario of {@code scenarios/regressions} failed once. None does now, and each would if its cause came back. */
class RegressionsTest {
    private static final Path FOLDER = Path.of("regressions");

    /**
     * What mended a defect, as it stands in a transaction.
     *
     * @param property that is violated without it
     */
    private record Repair(String transaction, String text, String without, String property) {
        Repair(String transaction, String text, String property) {
            this(transaction, text, "", property);
        }

        String undone() {
            return "workload.changes=[{transaction: \"" + transaction + "\", replace: \"" + text + "\", with: \""
                    + without + "\"}]";
        }
    }

    private static final Map<String, Repair> REPAIRS = new TreeMap<>(Map.of(
            "down-provider.yaml",
            new Repair("01@2", "MAX(left, DURATION(0)) + SHORT_CHECK", "MAX(left, SLEPT)", "fair-pay"),
            "late-provider.yaml",
            new Repair("01@2", "probed = MAX(probed, count - MAX(RECEIPT_EVERY, NOW() - looked_at))", "fair-pay")));

    private static List<String> violated(String file, String... changes) {
        return Runs.run(ScenarioLoader.load(FOLDER.resolve(file), List.of(changes))).result().verdicts().stream()
                .filter(verdict -> verdict.outcome() == Outcome.VIOLATED)
                .map(Verdict::id)
                .toList();
    }

    @TestFactory
    Stream<DynamicTest> whatFailedOnceHolds() {
        return REPAIRS.keySet().stream()
                .map(file -> DynamicTest.dynamicTest(file, () -> assertEquals(List.of(), violated(file))));
    }

    /** The control: the scenario still comes by the place that was mended. */
    @TestFactory
    Stream<DynamicTest> withoutItsRepairItFailsAgain() {
        return REPAIRS.entrySet().stream()
                .map(entry -> DynamicTest.dynamicTest(entry.getKey(), () -> {
                    List<String> violated =
                            violated(entry.getKey(), entry.getValue().undone());
                    assertTrue(violated.contains(entry.getValue().property()), () -> "violated: " + violated);
                }));
    }

    @Test
    void everyScenarioOfTheFolderIsRun() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            assertEquals(
                    REPAIRS.keySet(),
                    new TreeSet<>(
                            files.map(file -> file.getFileName().toString()).toList()));
        }
    }
}
