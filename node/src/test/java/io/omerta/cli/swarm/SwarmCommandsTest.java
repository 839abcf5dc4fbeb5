package io.omerta.cli.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.node.api.Binding;
import io.omerta.node.api.JobPolicy;
import io.omerta.node.api.OwnerServer;
import io.omerta.node.api.StandInServer;
import io.omerta.node.api.TaskPlan;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.swarm.JobFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands against a stand-in node whose job has ended: task 0 lacks an output, and task 1 has no result. */
class SwarmCommandsTest {
    @TempDir
    Path folder;

    private final List<JsonNode> requests = new CopyOnWriteArrayList<>();
    private Transcript said;
    private OwnerServer node;
    private JsonNode answer;

    private int run(String line) {
        said = Transcript.ofFiles();
        return Omerta.run(
                said.terminal(),
                line.replaceFirst("^\\w+ \\w+", "$0 --data ~/node")
                        .replace("~", folder.toString())
                        .split(" "));
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }

    @BeforeEach
    void open() throws IOException {
        assertEquals(0, run("node create"));
        for (String name : List.of("0.out", "0.err", "0/a", "logs/0.1.out", "logs/1.2.out", "logs/1.10.out")) {
            write("results/" + name, name + "\n");
        }
        answer = new JsonMapper().readTree("""
    {"done": {"id": "abc", "state": "ended", "tasks": 2, "results": "%s/results", "has_outputs": true, "settled": true,
     "credits": "0.2", "credits_at_most": "2", "filter": {"exclude": ["keys"]}, "stopped_because": "the limit is spent",
     "providers": [{"provider": "00112233aabbccdd", "tasks": 1, "failures": 2, "median_seconds": 1.5, "credits": "0.2"}],
     "ends": [{"task": 0, "problem": "--output b matches nothing", "provider": "00112233aabbccdd", "argument": "a, b"}]}}""".formatted(folder));
        node = StandInServer.ofLines(new NodeFolder(folder.resolve("node")).machineSocket(), request -> {
            requests.add(request);
            return answer;
        });
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    @Test
    void flagsOverrideAJobFileWhosePathsStartAtItsFolder() throws IOException {
        Files.writeString(folder.resolve("args"), "\uFEFFa b\r\n\r\nc\r\n");
        write(
                "job.yaml",
                "\uFEFFrun: |\r\n  ./work\r\nargs_from: args\nin: args\nenv: {A: 1.10, B: no}\ncpus: 2\ntries: 9\nout: got\n");
        assertEquals(2, run("swarm run -f ~/job.yaml --env B=x=y --tries 4"), said.err());

        JsonNode order = requests.get(0);
        assertEquals(
                List.of("./work", "2", "4", "2"),
                Stream.of("/line", "/count", "/tries", "/machine/cpus")
                        .map(key -> order.at(key).asText())
                        .toList());
        TaskPlan plan = Binding.read(order.path("plan"), TaskPlan.class);
        assertEquals(List.of("a b", "c"), plan.arguments());
        assertEquals(Map.of("A", "1.10", "B", "x=y"), plan.environment());
        assertEquals("0/a\n", Files.readString(folder.resolve("got/0/a")));
    }

    @Test
    void resultsNameProblemsPartialOutputAndTheRealCost() throws IOException {
        write("got/0/stale", "");
        write("got/.omerta-job", "abc");
        write("got/0.out", "before the retry");
        Files.setLastModifiedTime(folder.resolve("got/0.out"), FileTime.fromMillis(0));
        assertEquals(2, run("swarm retry abc --sum 3 --out ~/got"));
        assertEquals(3_000_000, requests.get(1).path("micros_max").asLong());
        for (String line :
                List.of("task 0: --output b matches nothing\n", "failed: 0\n", "stopped: the limit is spent\n")) {
            assertTrue(said.err().contains(line), said.err());
        }
        assertTrue(
                Files.exists(folder.resolve("got/earlier/0/stale")) && Files.notExists(folder.resolve("got/0/stale")));
        assertTrue(said.err().endsWith("1 of 2 tasks done, 1 of them failed, for 0.2 credits\n"), said.err());
        assertEquals(2, JobFolder.content(folder.resolve("got/partial")).size());
    }

    @Test
    void resultsShowWhatEachProviderDid() throws IOException {
        write("node/names", "00112233aabbccdd ann\n");
        run("swarm results abc --out ~/got");
        assertTrue(
                said.err().contains("00112233aabbccdd ann: 1 task, 2 failures, median 1.5 s, 0.2 credits"), said.err());
        assertEquals(
                List.of(
                        "task,exit_code,seconds,begun,machine,provider,provider_name,argument,problem",
                        "0,,,,,00112233aabbccdd,ann,\"a, b\",'--output b matches nothing"),
                Files.readAllLines(folder.resolve("got/tasks.csv")));
    }

    @Test
    void aRetrySendsOnlyWhatIsGiven() throws IOException {
        write("job.yaml", "task_time: 1min\nout: got");
        run("swarm retry abc -f ~/job.yaml --memory 1GiB --from ann -- ./fixed");
        assertEquals(new JsonMapper().readTree("""
                {"command": "job_retry", "id": "abc", "stored_inputs": false, "line": "./fixed", "plan": {"task_seconds": 60},
                 "machine": {"memory_bytes": 1073741824, "from": ["ann"]}, "out": "%s/got"}""".formatted(folder)), requests.get(1));
    }

    @Test
    void newInputsOfARetryLeaveOutWhatTheJobLeftOut() throws IOException {
        for (String name : List.of("script", "keys/a", ".env")) {
            write("project/" + name, "");
        }
        run("swarm retry abc --in ~/project --out ~/got");
        assertTrue(said.err().contains("inputs: 1 file,"), said.err());
        assertEquals(
                "keys",
                requests.stream()
                        .filter(each -> each.has("filter"))
                        .findFirst()
                        .orElseThrow()
                        .at("/filter/exclude/0")
                        .asText());
    }

    @Test
    void onlyAPlainJobIsTiedToItsCommandAndTheNodeLearnsTheFolders() throws IOException {
        write("work", "");
        run("swarm run --count 2 --out ~/got -- true");
        run("swarm run --count 2 --out ~/other --queue --in ~/work -- true");
        List<JsonNode> submitted =
                requests.stream().filter(request -> request.has("line")).toList();
        assertEquals(
                List.of(true, false),
                submitted.stream().map(each -> each.path("held").asBoolean()).toList());
        assertEquals(folder + "/other", submitted.get(1).path("out").asText());
        assertEquals(folder + "/work", submitted.get(1).at("/sources/paths/0").asText());
    }

    @Test
    void theReasonOfAWaitIsPrintedOnce() throws IOException {
        JsonNode waiting = answer.deepCopy();
        ((ObjectNode) waiting.path("done"))
                .put("state", "running")
                .put("waiting_since", "2027-01-03T11:00:00Z")
                .put("waiting_for", "00112233aabbccdd ann is not connected");
        write("node/names", "00112233aabbccdd ann\n");
        node.close();
        node = StandInServer.ofLines(
                new NodeFolder(folder.resolve("node")).machineSocket(),
                request -> requests.add(request) && requests.size() < 3 ? waiting : answer);
        run("swarm results abc --out ~/got");
        assertEquals(
                List.of("00112233aabbccdd ann is not connected"),
                said.err().lines().filter(line -> line.contains("connected")).toList());
    }

    @Test
    void inputsAreCachedOnlyIfAFlagOrTheJobFileAsks() throws IOException {
        write("work", "");
        write("plain.yaml", "{run: ./work, count: 2, in: work, out: got}");
        write("cached.yaml", "{run: ./work, count: 2, in: work, out: other, cache_inputs: true}");
        for (String line : List.of(
                "run -f ~/plain.yaml",
                "run -f ~/cached.yaml",
                "retry abc --cache-inputs --out ~/got",
                "retry abc --cache-inputs=false --out ~/got")) {
            run("swarm " + line);
        }
        assertEquals(
                List.of("false", "true", "true", "false"),
                requests.stream()
                        .filter(request -> request.has("plan"))
                        .map(request -> request.at("/plan/cache_inputs").asText())
                        .toList());
    }

    @Test
    void theNewInputsOfARetryLeaveOutTheJobsResults() throws IOException {
        write("study/work", "");
        write("study/first/0.out", "");
        write("study/job.yaml", "{in: ., out: ../got}");
        ((ObjectNode) answer.path("done"))
                .putArray("result_folders")
                .add(folder.resolve("study/first").toString())
                .add(folder.resolve("deleted").toString());
        run("swarm retry abc -f ~/study/job.yaml");
        assertTrue(said.err().contains("inputs: 2 files"), said.err());
    }

    @Test
    void aPolicyIsSentWithTheJob() {
        run("swarm run --count 2 --out ~/got --queue --verify 25% --repeat slow,failed -- true");
        assertEquals("job_submit", requests.get(0).path("command").asText());
        assertEquals(
                new JobPolicy(true, true, 0.25, true, true),
                Binding.read(requests.get(0).path("policy"), JobPolicy.class));
    }

    private void hasJobs(String... commands) {
        ArrayNode jobs = ((ObjectNode) answer.path("done")).putArray("jobs");
        for (String command : commands) {
            jobs.addObject()
                    .put("id", "job" + jobs.size())
                    .put("since", "2027-01-03T11:00:00Z")
                    .put("command", command);
        }
    }

    @Test
    void theListShowsEachCommandAsOneShortLine() {
        hasJobs(
                "python3 -c '\n\timport os\n\n" + "print(1)\n".repeat(99) + "'",
                "x".repeat(60),
                "\uD83D\uDE00".repeat(61));
        assertEquals(0, run("swarm list"), said.err());
        assertEquals(
                List.of(
                        "python3 -c ' import os print(1) print(1) print(1) print(1) …",
                        "x".repeat(60),
                        "\uD83D\uDE00".repeat(59) + "…"),
                said.out()
                        .lines()
                        .skip(1)
                        .map(line -> line.replaceFirst(".*:00  ", ""))
                        .toList());
    }

    @Test
    void theListAsJsonHasWholeCommands() throws IOException {
        String script = "print(1)\n".repeat(99);
        hasJobs(script);
        assertEquals(0, run("swarm list --json"), said.err());
        assertEquals(
                script, new JsonMapper().readTree(said.out()).at("/0/command").asText());
    }

    @Test
    void logsComeInTheOrderOfAttempts() {
        assertEquals(0, run("swarm logs -f abc 1"));
        assertEquals("logs/1.2.out\nlogs/1.10.out\n", said.out());
        assertEquals(3, run("swarm logs abc 2"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "in: absent|does not exist",
                "in: linked|leads out of the inputs",
                "outputs: a|\"output\"",
                "output: ../a|not inside",
                "output: a/**|not supported",
                "checkpoint: .|one subfolder",
                "env: {1A: b}|not a variable name",
                "env: A|NAME=VALUE",
                "cpus: many|job.yaml:3:7",
                "each: {i}|in quotes",
                "task_time: 5|like 90s",
                "args_from: linked/empty|1 to 100000 lines",
                "verify: 10|from 0 to 1",
                "repeat: all|failed, slow or none",
                "detach: 1|true or false"
            })
    void badInputIsRefusedBeforeTheNodeIsAsked(String line, String message) throws IOException {
        write("linked/empty", "\n");
        Files.createSymbolicLink(folder.resolve("linked/link"), Path.of("../job.yaml"));
        write("job.yaml", "run: ls\ncount: 1\n" + line);
        assertEquals(3, run("swarm run -f ~/job.yaml"), said.err());
        assertTrue(said.err().contains(message), said.err());
        assertEquals(List.of(), requests);
    }
}
