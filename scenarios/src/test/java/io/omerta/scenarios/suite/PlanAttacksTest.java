package io.omerta.scenarios.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.scenarios.run.ScenarioFile;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The attacks that run on full nodes, with their controls, at one seed. The integration tier runs the whole suite. */
class PlanAttacksTest {
    static List<Path> plans() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("attacks"))) {
            return files.filter(file -> file.getFileName().toString().matches("p[0-9]+-.*\\.yaml"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("plans")
    void theAttackIsResistedAndItsControlsAreNot(Path file) {
        RunResult result = ScenarioFile.run(file, "replications=1");

        assertEquals(Outcome.HELD, result.outcome(), result.verdicts()::toString);
    }
}
