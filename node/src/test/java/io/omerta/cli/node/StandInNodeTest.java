package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.OwnerServer;
import io.omerta.node.api.StandInServer;
import io.omerta.node.folder.NodeFolder;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What commands make of the answers of a node, which are given here. */
class StandInNodeTest {
    private static final JsonMapper JSON = new JsonMapper();

    @TempDir
    private Path temporary;

    private NodeFolder folder;
    private Transcript transcript = Transcript.ofFiles();
    private final AtomicReference<JsonNode> order = new AtomicReference<>();

    @BeforeEach
    void makeNode() {
        folder = new NodeFolder(temporary.resolve("node"));
        assertEquals(0, run("node", "create"));
    }

    private int run(String group, String command, String... more) {
        transcript = Transcript.ofFiles();
        List<String> words =
                new ArrayList<>(List.of(group, command, "--data", folder.root().toString()));
        words.addAll(List.of(more));
        return Omerta.run(transcript.terminal(), words.toArray(String[]::new));
    }

    /** Answers everything with a job of four tasks that is ended: 0 never came to its end, 1 was given up, 2 and 3 are done. */
    private OwnerServer endedJob() throws IOException {
        Path results = Files.createDirectories(temporary.resolve("results"));
        for (int task = 2; task <= 3; task++) {
            Files.writeString(results.resolve(task + ".out"), "of " + task + "\n");
            Files.writeString(results.resolve(task + ".err"), "");
        }
        JsonNode answer = JSON.readTree("""
                {"done": {"id": "abc", "state": "ended", "tasks": 4, "results": "%s", "lines": ["the sum is used up"],
                 "ends": [{"task": 3}, {"task": 1, "given_up": true}, {"task": 2}]}}""".formatted(results));
        return StandInServer.ofLines(folder.machineSocket(), request -> {
            order.compareAndSet(null, request);
            return answer;
        });
    }

    @Test
    void resultsBehindATaskThatNeverEndedAreBroughtOut() throws IOException {
        try (OwnerServer unused = endedJob()) {
            assertEquals(2, run("swarm", "results", "abc"));
            assertEquals("of 2\nof 3\n", transcript.out());
            assertEquals(
                    2,
                    run(
                            "swarm",
                            "results",
                            "abc",
                            "--out",
                            temporary.resolve("out").toString()));
            assertEquals("of 3\n", Files.readString(temporary.resolve("out/3.out")));
        }
    }

    @Test
    void aFolderWithResultsOfAnotherJobIsRefused() throws IOException {
        Path out = Files.createDirectory(temporary.resolve("out"));
        for (int task : List.of(1, 2, 10)) {
            Files.writeString(out.resolve(task + ".out"), "earlier");
        }

        try (OwnerServer unused = endedJob()) {
            assertEquals(3, run("swarm", "results", "abc", "--out", out.toString()));
            assertTrue(transcript.err().contains("holds results of another job"), transcript.err());
            assertEquals(3, run("swarm", "run", "--count", "1", "--out", out.toString(), "--", "true"));
        }

        assertTrue(transcript.err().contains("holds results of another job"), transcript.err());
        assertEquals("earlier", Files.readString(out.resolve("2.out")));
        assertEquals("earlier", Files.readString(out.resolve("10.out")));
    }

    @Test
    void resultsThatCannotBePrintedAreAnError() throws IOException {
        PrintStream full = new PrintStream(
                new OutputStream() {
                    @Override
                    public void write(int octet) throws IOException {
                        throw new IOException("No space left on device");
                    }
                },
                true,
                StandardCharsets.UTF_8);
        Terminal terminal = new Terminal(
                new Terminal.Channel(full, false, false), transcript.terminal().err(), 80);
        try (OwnerServer unused = endedJob()) {
            assertEquals(
                    3,
                    Omerta.run(
                            terminal,
                            "swarm",
                            "results",
                            "abc",
                            "--data",
                            folder.root().toString()));
            assertTrue(transcript.err().contains("the results of task 2 cannot be written"), transcript.err());
        }
    }

    @Test
    void aTaskThatWasGivenUpIsNotDone() throws IOException {
        try (OwnerServer unused = endedJob()) {
            assertEquals(0, run("swarm", "end", "abc"));
            assertEquals(
                    "job abc is over: 2 of 4 tasks are done", transcript.out().strip());
        }
    }

    @Test
    void aJobThatEndsBeforeItIsDetachedIsNoSuccess() throws IOException {
        try (OwnerServer unused = endedJob()) {
            assertEquals(2, run("swarm", "run", "--count", "4", "--detach", "--", "true"));
            assertTrue(transcript.err().contains("the sum is used up"), transcript.err());
        }
    }

    @Test
    void theWordsOfACommandReachTheMachineAsTheyWereTyped() throws IOException {
        Path data = Files.writeString(temporary.resolve("data.json"), "{\"a\": 1}");
        Path options = Files.writeString(temporary.resolve("options"), "--count 4 --detach");
        try (OwnerServer unused = endedJob()) {
            run("swarm", "run", "@" + options, "curl", "--", "-d", "@" + data, "@@x", "--");
            assertEquals(
                    "'curl' '-d' '@" + data + "' '@@x' '--'",
                    order.get().path("line").asText());
            assertEquals(4, order.get().path("count").asInt());
        }
    }

    @Test
    void aPaymentWhoseNodeFallsSilentIsNotCalledRefused() throws IOException {
        JsonNode signing = JSON.createObjectNode().put("session", "ab").put("state", "signing");
        try (OwnerServer unused = StandInServer.open(folder.machineSocket(), (request, client) -> {
            Files.delete(folder.machineSocket());
            return signing;
        })) {
            assertEquals(2, run("node", "pay", "anna", "5"));
            assertTrue(transcript.err().contains("repeat this command with --id"), transcript.err());
        }
    }

    @Test
    void aPaymentThatWaitsIsNotCalledPaid() throws IOException {
        JsonNode waiting = JSON.createObjectNode().put("state", "waiting").put("why", "it does not count yet");
        try (OwnerServer unused = StandInServer.open(folder.machineSocket(), (request, client) -> waiting)) {
            assertEquals(2, run("node", "pay", "anna", "5"));
            assertTrue(transcript.out().contains("it does not count yet; do not pay again"), transcript.out());
            assertTrue(transcript.out().startsWith("not paid yet"), transcript.out());
        }
    }
}
