package io.omerta.cli.scenario;

import static io.omerta.cli.scenario.Workspace.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.process.ThisProgram;
import io.omerta.scenarios.load.yaml.Confinement;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The workload {@code program}, with shell scripts as programs. */
class ProgramIT {
    private static final String SCENARIO = """
            schema_version: 2
            replications: 1
            duration: 5 s
            network: {preset: omerta, nodes: 2, loss: off}
            workload: {type: program, command: [./nodes]}
            """;
    private static final String SAMPLE = "echo '[{\"do\":\"sample\",\"name\":\"x\",\"value\":'$x'}]'";

    private final Workspace user;

    ProgramIT(@TempDir Path folder) {
        user = new Workspace(folder);
    }

    /** Writes a program that runs {@code action} at one kind of event. */
    private void program(String event, String action) throws IOException {
        user.write("m/s.yaml", SCENARIO);
        user.write("m/nodes", """
                #!/bin/sh
                echo $$ >> '%s/pids'
                while read -r line; do case $line in
                *'"%s"'*) %s;;
                *'"reset"'*) echo '[{"do":"declare","messages":["ping"],"metrics":{"x":"ms"}}]';;
                *) echo '[]';;
                esac; done
                """.formatted(user.folder(), event, action))
                .toFile()
                .setExecutable(true);
    }

    private void assertAllEnded() throws Exception {
        for (String pid : user.read("pids").lines().toList()) {
            // A zombie has no command.
            for (int i = 0;
                    ProcessHandle.of(Long.parseLong(pid))
                            .flatMap(each -> each.info().command())
                            .isPresent();
                    i++) {
                assertTrue(i < 100, pid + " still runs");
                Thread.sleep(50);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            echo hello; echo [] => 3 => line:  hello
            printf '[]\\n[]\\n' => 3 => more output follows
            echo '[{"do":"send","to":2,"type":"ping"}]' => 3 => must be a node from 0 to 1; this is 2
            echo '[{"do":"send","to":1,"type":"pong"}]' => 3 => did you mean "ping"
            echo '[{"do":"wake","after":-1}]' => 3 => whole nanoseconds
            echo '[{"do":"wake","in":1}]' => 3 => allowed: after, id
            printf [; yes '{"do":"cancel"},' | head -100001 | tr -d '\\n'; echo => 3 => more than 100,000 effects
            cat /dev/zero => 3 => longer than 16 MiB
            echo '[{"do":"write","key":"k"}]' => 3 => needs "uses":["storage"]
            exit 7 => 1 => exited with status 7
            sleep 600 & echo $! >> ../pids; sleep 0.1; exit => 1 => exited with status 0
            printf []; sleep 600 & echo $! >> ../pids; wait => 1 => did not answer within 3 s
            """)
    void aBrokenProgramIsExplainedAndEnded(String action, int status, String message) throws Exception {
        program("start", "echo last words >&2; " + action);
        assertSays(
                user.omerta(
                        status, "run ~/m/s.yaml", "workload.timeout=" + (action.endsWith("wait") ? "3 s" : "1 min")),
                message,
                "event: {\"event\":\"start\",\"node\":0",
                "last words");
        assertAllEnded();
    }

    @Test
    void aProgramThatCannotStartIsInvalidInput() throws IOException {
        program("reset", "echo SyntaxError: line 3 >&2; exit 1");
        assertSays(user.omerta(3, "run ~/m/s.yaml"), "status 1: SyntaxError: line 3");
        assertSays(user.omerta(3, "run ~/m/s.yaml", "workload.command=[echo, hello]"), "line:  hello");
        assertSays(
                user.omerta(3, "run ~/m/s.yaml", "workload.command=[pythno]"),
                "cannot start \"pythno\"",
                "command: No such file or directory;",
                "PATH");
        assertSays(user.omerta(3, "validate ~/m/s.yaml", "workload.command=[./other]"), "build it first");
        assertSays(user.omerta(3, "validate ~/m/s.yaml", "workload.files=[lib]"), "~/m/lib");
    }

    @Test
    void aFirstAnswerInPlainTextIsRefusedWithoutTheTimeout() throws Exception {
        program("reset", "echo ok");
        assertSays(
                user.omerta(3, "run ~/m/s.yaml", "workload.timeout=1 h"),
                "not a JSON array of effects, and at the end of its input the program exited",
                "line:  ok");
        assertAllEnded();
    }

    @Test
    void aProgramThatStartsSlowlyAfterItsBannerRuns() throws IOException {
        program("reset", "[ -e ../once ] || { : > ../once; echo loading; sleep 2; }; echo []");
        user.omerta(0, "run ~/m/s.yaml");
    }

    @Test
    void aCheckAtTheEndSaysSo() throws IOException {
        program("end", "echo '[{\"do\":\"check\",\"id\":\"c\",\"ok\":false,\"detail\":\"lost\"}]'");
        user.write("m/nodes", user.read("m/nodes").replace("\"metrics\"", "\"checks\":{\"c\":\"kept\"},\"metrics\""));
        assertSays(user.omerta(1, "run ~/m/s.yaml"), "lost (at the end)");
    }

    @Test
    void theReplicationsShareTheLog() throws IOException {
        program("end", "[ -e ../once ] && yes | head -30000 >&2; : > ../once; echo []");
        assertSays(user.omerta(0, "run ~/m/s.yaml --replications 4 --threads 1"), "only the first 25,000 lines");
        assertEquals(75_000, user.rows("log").size());
    }

    @Test
    void aProgramThatAsksForNothingNewMeetsOnlyWhatItKnows() throws IOException {
        program(
                "start",
                "echo '[{\"do\":\"send\",\"to\":1,\"type\":\"ping\"},{\"do\":\"wake\",\"after\":3e9}]';;"
                        + " *disconnect*|*monotonic*|*true_time*|*storage*|*'\"now\":-'*) exit 9");
        assertSays(
                user.omerta(
                        2,
                        "run ~/m/s.yaml",
                        "network.transport=reliable",
                        "faults=[{type: crash, at: 1 s, duration: 1 s, nodes: [node_1]}, {type: clock, at: 1 s, nodes: all, offset: -20 s}]"),
                "the clock of node_1 was set back to before the start, and stood still at 0");
    }

    @Test
    void eachPrintedLineHasItsNodeAndTime() throws IOException {
        program(
                "start",
                "echo one >&2; printf two >&2; echo '[{\"do\":\"wake\",\"after\":2e9}]';;"
                        + " *wake*) yes $(printf %0999d 0) | head -100 >&2; echo [];; *end*) echo bye >&2; echo []");
        user.omerta(0, "run ~/m/s.yaml --replications 2");
        List<String> expected = new ArrayList<>(List.of("0,0,one", "0,0,two", "0,1,one", "0,1,two"));
        expected.addAll(Collections.nCopies(100, "2,0," + "0".repeat(999)));
        expected.addAll(Collections.nCopies(100, "2,1," + "0".repeat(999)));
        expected.add("2,,bye");
        expected.addAll(List.copyOf(expected));
        assertEquals(expected, user.rows("log"));
    }

    @Test
    void aFloodIsRefusedBeforeItFillsTheHeap() throws Exception {
        String send =
                "{\"do\":\"send\",\"to\":0,\"type\":\"ping\",\"bytes\":1,\"body\":\"" + "b".repeat(50_000) + "\"}";
        program("node", "echo '[" + String.join(",", Collections.nCopies(10, send)) + "]'");
        assertEquals(
                3,
                child(List.of("-Xmx128m"), "run", "m/s.yaml", "--replications=2", "--threads=1")
                        .waitFor());
        assertSays(user.read("log"), "after a step of node_0", "every receiver forwards again, such as \"ping\"");
    }

    @Test
    void onlyARunStartsTheProgramAndKnowsItsMetrics() throws IOException {
        program("end", "x=3; " + SAMPLE + "; exit");
        user.write("m/s.yaml", SCENARIO + "warm_up: 1 s\nexpect: [{metric: program.x, at_most: 4 ms}]");
        user.omerta(0, "validate ~/m/s.yaml");
        user.omerta(0, "list ~/m");
        assertFalse(Files.exists(user.folder().resolve("pids")));

        assertSays(user.omerta(3, "run ~/m/s.yaml", "expect[0].metric=program.y"), "did you mean \"program.x\"");
        user.omerta(0, "run ~/m/s.yaml --replications 3 --threads 1");
        String started = user.read("pids");
        user.omerta(0, "report ~/out/latest");
        assertEquals(started, user.read("pids"));
    }

    @ParameterizedTest
    @CsvSource({"pause, 1500 ms, '1,0,1 3,0,2'", "crash, 1500 ms, '1,0,1 3.5,0,1 4.5,0,2'", "pause, 4 s, '1,0,1 2,0,2'"
    })
    void aSampleAfterWorkCountsOnlyOnceThatIsDone(String fault, String at, String rows) throws IOException {
        String work = "{\"do\":\"busy\",\"for\":%de9},{\"do\":\"sample\",\"name\":\"x\",\"value\":%d}";
        program(
                "start\",\"node\":0,\"now",
                "echo '[" + String.join(",", work.formatted(1, 1), work.formatted(1, 2), work.formatted(9, 3)) + "]'");
        user.omerta(0, "run ~/m/s.yaml", "faults=[{type: " + fault + ", at: " + at + ", duration: 1 s, nodes: all}]");
        assertEquals(List.of(rows.split(" ")), user.rows("samples-x"));
    }

    @Test
    void nondeterminismIsShownAtItsFirstEvent() throws IOException {
        program("node\":1,\"now", "x=$$; " + SAMPLE);
        assertSays(user.omerta(1, "run ~/m/s.yaml"), "first differ at event 2", "\"node\":1", "the other:");
        assertSays(user.omerta(3, "hunt ~/m/s.yaml --to ~/found.yaml"), "not deterministic", "at event 2");

        program("end", "x=$((x + 1)); " + SAMPLE);
        assertSays(user.omerta(1, "run ~/m/s.yaml --replications 3 --threads 1"), "\"value\":3", "\"value\":1");
    }

    @Test
    void aRunFolderAndShardsNeedNoOriginalFile() throws IOException {
        program(
                "start",
                "x=$(cat ../lib/deep/x $1); echo '[{\"do\":\"send\",\"to\":0,\"type\":\"ping\",\"body\":\"'$x'\"}]'");
        user.write("lib/deep/x", "1");
        user.write("lib/.env", "secret");
        user.write("m/more.txt", "2");
        user.write(
                "m/s.yaml",
                SCENARIO.replace("[./nodes]", "[./nodes], files: [../lib/], settings: {f: more.txt}") + """
                variants:
                  - {name: argument, set: {workload.command: [./nodes, more.txt]}}
                  - {name: whole, set: {workload: {type: program, command: [sh, nodes], files: [../lib]}}}
                """);
        user.omerta(0, "run ~/m/s.yaml");
        String trace = user.read("out/latest/trace.sha256");
        user.omerta(0, "run ~/m/s.yaml --shard 1/2");
        user.omerta(0, "run ~/m/s.yaml --shard 2/2");
        Files.move(user.folder().resolve("m"), user.folder().resolve("moved"));
        user.write("lib/deep/x", "9");

        assertSays(user.omerta(0, "replay ~/out/latest"), "identical");
        assertSays(user.read("out/latest/scenario.resolved.yaml"), "f: more.txt");
        assertFalse(user.read("out/latest/manifest.json").contains(".env"));
        try (DirectoryStream<Path> parts =
                Files.newDirectoryStream(user.folder().resolve("out/s"), "parts-*")) {
            user.omerta(0, "merge --out ~/merged " + parts.iterator().next());
        }
        assertEquals(trace, user.read("merged/latest/trace.sha256"));
        user.omerta(0, "run ~/moved/s.yaml");
        assertNotEquals(trace, user.read("out/latest/trace.sha256"), "bodies enter the trace");
    }

    @Test
    void aSweepDoesNotReusePointsThatUnlistedFilesMayHaveChanged() throws IOException {
        program("end", "x=$(cat x); " + SAMPLE);
        for (String value : List.of("4711", "4712")) {
            user.write("m/x", value);
            user.omerta(
                    0,
                    "sweep ~/m/s.yaml",
                    "sweep={axes: [{key: network.nodes, values: [2, 3]}], metrics: [program.x]}");
            assertSays(user.read("out/latest/metrics.csv"), "," + value);
        }
    }

    @Test
    void aFileThatIsEditedDuringARunHasNoEffect() throws IOException {
        program(
                "reset",
                ": ${x:=$(cat x)}; echo 2 > '" + user.folder()
                        + "/m/x'; echo '[{\"do\":\"declare\",\"metrics\":{\"x\":\"\"}}]';; *end*) " + SAMPLE);
        user.write("m/x", "1");
        assertSays(user.omerta(0, "run ~/m/s.yaml", "workload.files=[x]"), "x changed during the run");
    }

    @Test
    void minimisingKeepsTheCommandTheSettingsAndTheCause() throws IOException {
        program(
                "crash",
                "echo 'panic: lost' >&2; exit 2;; *'\"nodes\":2,'*) exit;; *'\"nodes\":3,'*) echo []; read -r x; exit 2");
        user.omerta(
                1,
                "hunt ~/m/s.yaml --faults crash=1 --runs 50 --to ~/far/found.yaml",
                "network.nodes=5",
                "workload.command=[./nodes, spare]",
                "workload.settings={list: [7, 8]}");
        assertSays(user.read("far/found.yaml"), "spare]", "list: [7, 8]", "nodes: 4", "panic: lost");
    }

    @Test
    void anInterruptionLeavesNoProcessAndIsNoViolation() throws Exception {
        program("start", "trap '' INT TERM; sleep 600 & echo $! >> ../pids; touch ../hangs; wait");
        Process omerta = child(List.of(), "run", "m/s.yaml", "--set=workload.timeout=10 min");
        try {
            while (omerta.isAlive() && !Files.exists(user.folder().resolve("hangs"))) {
                Thread.sleep(50);
            }
        } finally {
            omerta.destroy();
        }
        assertEquals(143, omerta.waitFor());
        assertSays(user.read("log"), "interrupted before a replication had finished");
        assertAllEnded();
    }

    @Test
    void anAgentsScenarioStartsAProgramOnlyIfTheOwnerAllowsIt() throws Exception {
        program("reset", "exit");
        for (boolean allowed : List.of(false, true)) {
            child(
                            new Confinement(
                                            List.of(user.folder()),
                                            user.folder().resolve("out"),
                                            allowed)
                                    .options(),
                            "run",
                            "m/s.yaml")
                    .waitFor();
            assertEquals(allowed, Files.exists(user.folder().resolve("pids")));
            assertEquals(!allowed, user.read("log").contains("omerta mcp --programs"));
        }
    }

    private Process child(List<String> options, String... arguments) throws IOException {
        List<String> words = new ArrayList<>(ThisProgram.words());
        words.addAll(1, options);
        words.addAll(List.of(arguments));
        return new ProcessBuilder(words)
                .directory(user.folder().toFile())
                .redirectErrorStream(true)
                .redirectOutput(user.folder().resolve("log").toFile())
                .start();
    }
}
