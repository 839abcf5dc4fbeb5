package io.omerta.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a user is told when an agent cannot decide: one message, and whether the run or the input is to blame. */
class AgentFailuresTest {
    private static final String SCENARIO = "../scenarios/agents/consumer.yaml";

    @TempDir
    Path folder;

    private Transcript transcript = Transcript.ofFiles();

    private int run(String... changes) {
        transcript = Transcript.ofFiles();
        String[] arguments = new String[6 + 2 * changes.length];
        arguments[0] = "run";
        arguments[1] = SCENARIO;
        arguments[2] = "--replications";
        arguments[3] = "1";
        arguments[4] = "--out";
        arguments[5] = folder.resolve("out").toString();
        for (int i = 0; i < changes.length; i++) {
            arguments[6 + 2 * i] = "--set";
            arguments[7 + 2 * i] = changes[i];
        }
        return Omerta.run(transcript.terminal(), arguments);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            2 | agents.members[0].decides.goal=Be rich. | no recording answers agent buyer, decision 1 in
            2 | agents.members[0].decides.budget={calls: 1} | the budget of agent buyer is spent: 1 calls
            2 | agents.members[1].decides.steps[0].with={endpoint: 7} | ready.endpoint must be a text
            3 | agents.members[1].decides.steps[0].do=redy | did you mean "ready"?
            3 | agents.conversations.cassette=consumr.cassette.jsonl | did you mean "../scenarios/agents/consumer.cassette.jsonl"?
            3 | agents.members[0].decides={type: llm, goal: Rent., model: a, base_url: "ftp://a"} | is not the address of a web server
            """)
    void oneMessageSaysWhatIsWrong(int exit, String change, String told) {
        assertEquals(exit, run(change), transcript.err());
        assertTrue(transcript.err().contains(told), transcript.err());
        assertFalse(transcript.err().contains("Exception"), transcript.err());
    }

    @Test
    void aServerThatCannotBeReachedMakesTheRunInconclusive() {
        int exit = run(
                "agents.conversations.mode=live",
                "agents.members[0].decides.base_url=http://127.0.0.1:1",
                "agents.members[0].decides.attempts=1");

        assertEquals(2, exit);
        assertTrue(transcript.err().contains("after 1 attempt; the server cannot be reached"), transcript.err());
    }

    /** A part may be of a suite, of whose scenarios only one lacks it. */
    @Test
    void aPartOfAStudyNamesTheScenarioThatLacksItsKey() {
        transcript = Transcript.ofFiles();
        int exit = Omerta.run(
                transcript.terminal(),
                "run",
                SCENARIO,
                "--shard=1/2",
                "--out=" + folder.resolve("out"),
                "--set=agents.conversations.mode=live",
                "--set=agents.members[0].decides.base_url=http://127.0.0.1:1",
                "--set=agents.members[0].decides.key_variable=OMERTA_NO_SUCH_KEY");

        assertEquals(3, exit);
        assertTrue(transcript.err().contains("agent-consumer: agent \"buyer\" needs the key"), transcript.err());
    }

    @Test
    void aKeyThatIsNotSetIsNamed() {
        int exit = run("agents.conversations.mode=live", "agents.members[0].decides.key_variable=OMERTA_NO_SUCH_KEY");

        assertEquals(3, exit);
        assertTrue(
                transcript.err().contains("in the environment variable OMERTA_NO_SUCH_KEY, which is not set"),
                transcript.err());
    }

    @Test
    void aRecordingInWhichNoModelWasAskedIsReplayed() {
        String record = "agents.conversations={mode: record, cassette: '" + folder.resolve("none.jsonl") + "'}";
        String honest = "agents.members[0].decides={type: honest, sessions: 1, amount: 5 cr}";
        assertEquals(0, run(record, honest, "expect=[]"), transcript::err);

        String latest = folder.resolve("out/latest").toString();
        assertEquals(0, Omerta.run(transcript.terminal(), "replay", latest), transcript::err);
    }

    @Test
    void aLineOfACassetteThatWasChangedIsNamed() throws IOException {
        Path cassette = folder.resolve("changed.jsonl");
        String line = Files.readAllLines(Path.of("../scenarios/agents/consumer.cassette.jsonl"))
                .get(0);
        Files.writeString(cassette, line.replaceFirst("\"model\":\"[^\"]*\"", "\"model\":\"another\""));

        assertEquals(3, run("agents.conversations.cassette=" + cassette));
        assertTrue(
                transcript.err().contains(cassette + ":1: the key does not belong to the request"), transcript.err());
    }
}
