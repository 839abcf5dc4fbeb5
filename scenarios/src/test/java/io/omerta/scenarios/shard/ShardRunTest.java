package io.omerta.scenarios.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.live.ModelServer;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.scenarios.run.execute.InconclusiveRun;
import io.omerta.sim.replication.CancellationToken;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShardRunTest {
    @TempDir
    Path folder;

    @Test
    void allShardsTogetherStayWithinTheBudgetOfTheRun() {
        RunContext context = new RunContext(
                1,
                new RunCommandLine(List.of("run", "a.yaml"), "a.yaml", "", List.of()),
                "unknown",
                false,
                Clock.systemUTC(),
                (variant, completed, total, events) -> {},
                new CancellationToken(),
                variant -> ScenarioReplication.UNWATCHED);
        try (ModelServer server = new ModelServer(question -> new ModelServer.Choice("wait", "{}"))) {
            StudyPlan plan = StudyPlan.of(List.of(ScenarioLoader.load(
                    Path.of("agents", "consumer.yaml"),
                    List.of(
                            "replications=3",
                            "agents.conversations.mode=live",
                            "agents.conversations.budget={calls: 4}",
                            "agents.members[0].turns.count=3",
                            "agents.members[0].decides.base_url=" + server.address() + "/v1"))));
            for (Shard shard : List.of(new Shard(1, 2), new Shard(2, 2))) {
                StudyHeader header =
                        new StudyHeader(shard, "study", "id", "program", List.of("run"), "a.yaml", "/", Map.of(), 3);
                String message = String.valueOf(assertThrows(
                                InconclusiveRun.class,
                                () -> ShardRun.run(plan, shard, header, folder.resolve(shard.fileName()), context))
                        .getMessage());
                assertTrue(message.contains("this shard's share"), message);
            }

            assertEquals(2 + 1, server.seen().size());
        }
    }
}
