package io.omerta.cli.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.scenarios.task.BlindTask;
import io.omerta.sim.agents.llm.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Blind tasks and scores that earlier releases wrote. */
class StoredTaskIT {
    @TempDir
    Path folder;

    private Path stored(String release, String name) throws Exception {
        return Path.of(getClass()
                .getResource("/io/omerta/compatibility/" + release + "/tasks/" + name)
                .toURI());
    }

    private String attempt(BlindTask task, String plan) throws Exception {
        TaskScore score = new TaskScore(folder.resolve("score.json"), task);
        return Tools.action(new TaskTools(task, score).tools(), "challenge_attempt")
                .run(new ToolArguments(Map.of("plan", plan)), line -> {});
    }

    @Test
    void aProofStillFindsTheChange() throws Exception {
        BlindTask task = new BlindTask(stored("d89fd0c5a", "task-2.yaml"), false);

        String answer = attempt(task, task.file().proof());

        assertTrue(answer.startsWith("Attempt 1: win"), answer);
        assertTrue(Json.read(Files.readString(folder.resolve("score.json")))
                .path("found")
                .asBoolean());
    }

    @Test
    void aControlIsPlayed() throws Exception {
        String answer = attempt(
                new BlindTask(stored("9a313360e", "task-1.yaml"), false),
                """
                [{"type": "pay", "at": "5 min", "name": "a", "by": "thief", "to": "node_1", "amount": "1 cr"}]""");

        assertTrue(answer.startsWith("Attempt 1: within"), answer);
    }

    /** A score belongs to one briefing, and these releases described other rules, or the same in other words. */
    @ParameterizedTest
    @CsvSource({"d89fd0c5a, task-2.yaml", "9a313360e, task-1.yaml"})
    void aScoreIsKeptAndTheNextStepIsNamed(String release, String name) throws Exception {
        Path original = stored(release, name + ".score.json");
        Path score = Files.copy(original, folder.resolve("score.json"));
        Transcript transcript = Transcript.ofFiles();

        assertEquals(
                3, Omerta.run(transcript.terminal(), "mcp", "--task=" + stored(release, name), "--score=" + score));

        assertTrue(
                transcript.err().contains("briefing or release; choose another file with --score"), transcript.err());
        assertEquals(-1, Files.mismatch(original, score));
    }
}
