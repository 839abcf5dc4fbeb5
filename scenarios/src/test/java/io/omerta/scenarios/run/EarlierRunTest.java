package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.folder.RunDirectory;
import io.omerta.scenarios.run.folder.TraceHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    private static String name(String identity, int label) {
        return "seed-1-" + TraceHash.sha256(identity + label).substring(0, 8);
    }

    @Test
    void theRunOfAnotherScenarioIsNotTakenThoughItHasTheSameName(@TempDir Path out) throws IOException {
        Scenario one = gossip(1);
        Scenario other = gossip(2);
        Map<String, Integer> labels = new LinkedHashMap<>();
        for (int label = 0; label < 1 << 17; label++) {
            labels.put(name(RunDirectory.identity(one), label), label);
        }
        int twin = 0;
        while (!labels.containsKey(name(RunDirectory.identity(other), twin))) {
            twin++;
        }
        String name = name(RunDirectory.identity(other), twin);
        Path run = Files.createDirectories(out.resolve("gossip").resolve(name));
        Files.writeString(run.resolve("index.html"), "");
        Files.writeString(run.resolve("scenario.resolved.yaml"), one.resolvedYaml());

        assertEquals(run, RunDirectory.find(out, one, String.valueOf(labels.get(name))));
        assertNull(RunDirectory.find(out, other, String.valueOf(twin)));
    }
}
