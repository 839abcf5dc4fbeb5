package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Scenarios that take seconds, with all their replications: what holds for the first seed may not hold as it is shipped. */
@Execution(ExecutionMode.CONCURRENT)
class ShippedExpectationsTest {
    static Stream<Path> files() {
        return Stream.of(
                        "models/churn",
                        "models/gossipsub",
                        "models/kademlia",
                        "models/selfish-mining",
                        "models/swim",
                        "protocol/balance-propagation",
                        "protocol/double-lock",
                        "protocol/first-second",
                        "protocol/happy-path",
                        "protocol/healed-core-v3",
                        "protocol/insufficient-balance",
                        "protocol/partition-during-consensus",
                        "protocol/restart-from-journal",
                        "protocol/slow-network",
                        "protocol/witness-crash")
                .map(name -> Path.of(name + ".yaml"));
    }

    @ParameterizedTest
    @MethodSource("files")
    void holdsWithoutAWarning(Path file) {
        RunResult result = Runs.run(ScenarioLoader.load(file, List.of())).result();
        assertFalse(result.verdicts().isEmpty());
        assertEquals(
                List.of(),
                result.verdicts().stream()
                        .filter(verdict -> verdict.outcome() != Outcome.HELD)
                        .toList());
        assertEquals(List.of(), result.warnings());
    }
}
