package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.folder.RunDirectory;
import io.omerta.scenarios.run.folder.TraceHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EarlierRunTest {
    private static Scenario gossip(int fanout) {
        return ScenarioLoader.loadText(
                "gossip",
                "{schema_version: 1, network: {preset: omerta, nodes: 20}, workload: {type: gossip}}",
                Path.of(""),
                List.of("workload.fanout=" + fanout));
    }

    @Test
    void theRunOfAnotherScenarioIsNotTakenThoughItHasTheSameName(@TempDir Path out) throws IOException {
        Scenario one = gossip(1);
        Scenario other = gossip(2);
        for (Scenario named : List.of(one, other)) {
            Path run = Files.createDirectories(out.resolve("gossip")
                    .resolve("seed-1-"
                            + TraceHash.sha256(RunDirectory.identity(named)).substring(0, 14)));
            Files.writeString(run.resolve("index.html"), "");
            Files.writeString(run.resolve("scenario.resolved.yaml"), one.resolvedYaml());
            assertEquals(named.equals(one) ? run : null, RunDirectory.find(out, named, ""));
        }
    }
}
