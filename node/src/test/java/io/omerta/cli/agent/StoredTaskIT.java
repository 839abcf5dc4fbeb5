package io.omerta.cli.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.scenarios.task.BlindTask;
import io.omerta.sim.agents.llm.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A blind task that release d89fd0c5a generated, with the score of one attempt. */
class StoredTaskIT {
    @Test
    void itsProofStillFindsTheChangeAndItsScoreGoesOn(@TempDir Path folder) throws Exception {
        Path stored = Path.of(getClass()
                .getResource("/io/omerta/compatibility/d89fd0c5a/tasks")
                .toURI());
        Path file = Files.copy(stored.resolve("task-2.yaml.score.json"), folder.resolve("score.json"));
        BlindTask task = new BlindTask(stored.resolve("task-2.yaml"), false);

        String answer = Tools.action(new TaskTools(task, new TaskScore(file, task)).tools(), "challenge_attempt")
                .run(new ToolArguments(Map.of("plan", task.file().proof())), line -> {});

        assertTrue(answer.startsWith("Attempt 2: win"), answer);
        JsonNode score = Json.read(Files.readString(file));
        assertTrue(score.path("found").asBoolean());
        assertEquals(3, score.path("legal_moves").asInt());
        assertEquals(1, score.at("/statuses/within-bound").asInt());
    }
}
