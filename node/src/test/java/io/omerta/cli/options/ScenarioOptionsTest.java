package io.omerta.cli.options;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.scenarios.model.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ScenarioOptionsTest {
    private static final String SCENARIO =
            """
            schema_version: 1
            replications: 2
            duration: 5 s
            network: {preset: omerta, nodes: 6}
            workload: {type: ping, interval: 1 s}
            """;

    @Test
    void theTriesOfASearchDoNotSeeWhatIsSavedMeanwhile(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("pings.yaml"), SCENARIO);
        ScenarioOptions options = CommandLine.populateCommand(new ScenarioOptions(), file.toString());
        Scenario first = options.load();

        Files.writeString(file, SCENARIO.replace("replications: 2", "replications: 3"));

        assertEquals(first, options.load(List.of()));
        assertEquals(3, options.load().replications());
    }
}
