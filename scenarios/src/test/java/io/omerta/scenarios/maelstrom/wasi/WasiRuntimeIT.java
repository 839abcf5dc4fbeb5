package io.omerta.scenarios.maelstrom.wasi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import io.omerta.scenarios.maelstrom.runtime.FileGuard;
import io.omerta.scenarios.maelstrom.runtime.NodeFailure;
import io.omerta.scenarios.maelstrom.runtime.NodeFailure.Kind;
import io.omerta.scenarios.maelstrom.runtime.NodeProgram;
import io.omerta.scenarios.maelstrom.runtime.NodeRuntime;
import io.omerta.scenarios.maelstrom.runtime.RunningNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the cases of probe.go for a virtual second. "go" arrives at 0 ms and "ü" at 100 ms, which the module echoes. */
final class WasiRuntimeIT {
    private static final String SOURCE = "src/test/go/probe.go";
    private static final String FLAG = "-gcflags=syscall=-l";
    private static final String NODE = System.getProperty("omerta.javascript", "node");
    private static final long MILLISECOND = 1_000_000;
    private static final long EPOCH_NANOS = 1_700_000_000_000L * MILLISECOND;

    @TempDir
    static Path folder;

    private Path module = folder.resolve("probe.wasm");
    private String interpreter = NODE;
    private long timeoutNanos = 60_000 * MILLISECOND;
    private MemoryBudget budget = new MemoryBudget(Long.MAX_VALUE);
    private FileGuard files = new FileGuard();
    private String errors = "";

    @BeforeAll
    static void build() throws InterruptedException {
        tool(NODE, "--version");
        assertEquals("", tool("gofmt", "-l", SOURCE));
        tool("go", "build", FLAG, "-o", folder.resolve("probe.wasm").toString(), SOURCE);
        tool("go", "vet", FLAG, SOURCE);
    }

    @Test
    void timersAndContextsRunOnVirtualTimeWhileAGoroutineReads() throws NodeFailure {
        assertEquals(
                List.of("60 half and half", "100 ü", "250 timed out", "400 1700000000400", "800 1700000000800"),
                run("timers"));
    }

    @Test
    void aBlockingReadWaitsForInputAlone() throws NodeFailure {
        assertEquals(List.of("100 ü"), run("blocking"));
    }

    @Test
    void aShortBusyWaitEnds() throws NodeFailure {
        assertEquals(List.of("0 done", "100 ü"), run("busy-wait"));
    }

    @Test
    void callsMayNestDeeply() throws NodeFailure {
        assertEquals(List.of("0 100000", "100 ü"), run("deep"));
    }

    @Test
    void randomBytesAndTheOrderOfMapsFollowTheSeedInNewAndReusedProcesses() throws NodeFailure {
        List<String> first = run("random");
        try (NodeRuntime runtime = open("random")) {
            List<String> other = run(runtime, 2);

            assertEquals(first, run(runtime, 1));
            assertEquals(
                    List.of("100 ü"), first.stream().filter(other::contains).toList());
            assertEquals(4, first.size());
        }
    }

    @Test
    void eachNodeInGoHasItsOwnProcessId() throws NodeFailure {
        try (NodeRuntime runtime = open("process-id")) {
            assertEquals(List.of("0 1001", "100 ü"), run(runtime, 1));
            assertEquals(List.of("0 1002", "100 ü"), run(runtime, 2));
        }
    }

    private void buildReaderOfItsId(String compiler, String linker) throws Exception {
        Path source = Files.writeString(
                folder.resolve("id.go"), "package main; import \"syscall\"; func main() { println(syscall.Getpid()) }");
        module = folder.resolve("id.wasm");
        tool("go", "build", compiler, linker, "-o", module.toString(), source.toString());
    }

    @Test
    void aModuleThatCallsGetpidWithoutItsNamesDoesNotRun() throws Exception {
        buildReaderOfItsId(FLAG, "-ldflags=-s");

        assertFails(Kind.CANNOT_START, "calls os.Getpid");
    }

    @Test
    void onlyAModuleWithoutTheFlagHasOneProcessIdForAllNodes() throws Exception {
        try (NodeRuntime runtime = open("process-id")) {
            assertTrue(runtime.processIdRemedy().isEmpty());
        }
        buildReaderOfItsId("-gcflags=", "-ldflags=");

        try (NodeRuntime runtime = open("process-id")) {
            assertTrue(runtime.processIdRemedy().orElseThrow().contains(FLAG));
        }
    }

    @Test
    void anImportFindsNothingOfTheShimsOwnObjects() throws IOException {
        module = Files.write(folder.resolve("import.wasm"), Modules.calling("constructor"));

        assertFails(Kind.UNSUPPORTED, "calls constructor");
    }

    @Test
    void aModuleNeitherSeesNorChangesOurFilesAndEnvironment() throws Exception {
        Path file = Files.writeString(folder.resolve("private.txt"), "private");

        try (NodeRuntime runtime = open("surroundings", file.toString());
                RunningNode unguarded = runtime.start(1)) {
            assertEquals(
                    List.of("[HOME=/home] true true"),
                    unguarded.step(0, EPOCH_NANOS, List.of("go")).output());
        }
        assertEquals(List.of("0 <nil> 21", "100 ü"), run("overwrite", file.toString()));
        assertEquals("logged\n", errors);
        assertFails(
                Kind.UNSUPPORTED,
                "calls path_unlink_file, but a module has no access to files",
                "remove",
                file.toString());
        assertEquals("private", Files.readString(file));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            panic        | EXITED      | exited with status 2
            unlock       | EXITED      | exited with status 2: fatal error: sync: unlock of unlocked mutex
            deadlock     | EXITED      | is in a deadlock
            exit         | EXITED      | exited with status 0 before the end of its input
            pipe         | UNSUPPORTED | exited with status 2 after a call that WASI lacks
            rust-pid     | UNSUPPORTED | exited with status 101 after a call that WASI lacks
            rust-thread  | UNSUPPORTED | starts a thread
            read-back    | UNSUPPORTED | reads the file "/state"
            load-save    | UNSUPPORTED | keeps state in the file "/state"
            claim        | UNSUPPORTED | keeps state in the file "/state"
            missing-file | UNSUPPORTED | looked for the file "/settings.json"
            socket       | UNSUPPORTED | calls sock_shutdown, but a module has no access to the network
            urandom      | UNSUPPORTED | opens "/dev/urandom"
            leak         | UNSUPPORTED | needs more than 256 MiB
            1-gib        | UNSUPPORTED | needs more than 256 MiB
            endless      | UNSUPPORTED | nests calls deeper than its stack
            poll         | NEVER_IDLE  | made a million system calls without waiting for input or a timer; look for a loop
            signal       | NEVER_IDLE  | made a million system calls without waiting for input or a timer; it yields in a loop
            flood        | NEVER_IDLE  | wrote more than 16 MiB
            """)
    void onlyWhatWouldAlsoEndANativeBuildCountsAsAnExit(String behaviour, Kind kind, String message) {
        assertFails(kind, message, behaviour);
    }

    @Test
    void aModuleMayWriteALogButNotGoOnWithoutAFile() throws Exception {
        run("process-id");
        assertTrue(files.warning().isEmpty());
        run("stat-save");
        assertTrue(files.warning().orElseThrow().contains("writes to the file state goes to the log"));
        NodeFailure refusal = assertThrows(NodeFailure.class, () -> run("surroundings", "/etc/prefix.txt"));
        assertTrue(refusal.getMessage().contains("prefix.txt"), refusal.getMessage());
    }

    @Test
    void aLoopWithoutCallsIsStopped() throws NodeFailure {
        timeoutNanos = 500 * MILLISECOND;
        try (NodeRuntime runtime = open("spin");
                RunningNode node = runtime.start(1)) {
            node.step(0, EPOCH_NANOS, List.of());

            assertEquals(
                    Kind.NEVER_IDLE,
                    assertThrows(NodeFailure.class, () -> node.step(1, EPOCH_NANOS, List.of("go")))
                            .kind());
        }
    }

    @Test
    void standardErrorIsCutAtFourMebibytesInAStep() throws NodeFailure {
        assertEquals(List.of("100 ü"), run("chatter"));
        assertEquals(4 << 20, errors.length());
    }

    @Test
    void allNodesTogetherStayWithinTheBudgetAndGiveItBack() throws NodeFailure {
        budget = new MemoryBudget(2 * WasiRuntime.PROCESS_BYTES + (180 << 20));
        try (NodeRuntime runtime = open("100-mib")) {
            try (RunningNode first = runtime.start(1)) {
                first.step(0, EPOCH_NANOS, List.of("go"));
                NodeFailure failure = assertThrows(NodeFailure.class, () -> run(runtime, 2));

                assertEquals(Kind.UNSUPPORTED, failure.kind());
                assertTrue(failure.getMessage().startsWith("would bring all modules together past 308 MiB"));
            }
            assertEquals(List.of("100 ü"), run(runtime, 2));
        }
    }

    @Test
    void aTrapIsAnExitAndInvalidCodeIsNot() throws IOException {
        module = Files.write(folder.resolve("trap.wasm"), Modules.running("\0"));
        assertFails(Kind.EXITED, "trapped (unreachable)");

        module = Files.write(folder.resolve("invalid.wasm"), Modules.running("\152"));
        assertFails(Kind.CANNOT_START, "has a damaged module");
    }

    @Test
    void aModuleThatChangesAfterItsCheckDoesNotRun() throws Exception {
        module = Files.write(folder.resolve("changing.wasm"), Modules.running(""));
        try (NodeRuntime runtime = open()) {
            Files.write(module, Modules.running("\0"));

            assertTrue(assertThrows(NodeFailure.class, () -> run(runtime, 1))
                    .getMessage()
                    .startsWith("has a module that was changed"));
        }
    }

    @Test
    void withoutNodeJsTheMessageSaysWhatToInstall() {
        interpreter = folder.resolve("node").toString();

        assertTrue(assertFails(Kind.CANNOT_START, "needs ", "exit").contains("install Node.js 26 or newer"));
    }

    private String assertFails(Kind kind, String start, String... arguments) {
        NodeFailure failure = assertThrows(NodeFailure.class, () -> run(arguments));
        assertTrue(failure.getMessage().startsWith(start), () -> failure.getMessage() + "\n" + failure.errors());
        assertEquals(kind, failure.kind());
        return failure.getMessage();
    }

    private NodeRuntime open(String... arguments) throws NodeFailure {
        return new WasiKind()
                .open(new NodeProgram(module, List.of(arguments), folder, List.of(interpreter), timeoutNanos), budget);
    }

    private List<String> run(String... arguments) throws NodeFailure {
        try (NodeRuntime runtime = open(arguments)) {
            return run(runtime, 1);
        }
    }

    /** Each line of output after the millisecond at which it left. */
    private List<String> run(NodeRuntime runtime, long seed) throws NodeFailure {
        long secondInput = 100 * MILLISECOND;
        Map<Long, List<String>> input = Map.of(0L, List.of("go"), secondInput, List.of("ü"));
        List<String> lines = new ArrayList<>();
        files = new FileGuard();
        try (RunningNode node = runtime.start(seed)) {
            for (long now = 0; now < 1_000 * MILLISECOND; ) {
                RunningNode.Step step = files.step(node, now, EPOCH_NANOS + now, input.getOrDefault(now, List.of()));
                for (String line : step.output()) {
                    lines.add(now / MILLISECOND + " " + line);
                }
                errors += step.errors();
                long wake = step.wakeNanos().orElse(Long.MAX_VALUE);
                assertTrue(wake > now, "a timer in the past");
                now = now < secondInput ? Math.min(secondInput, wake) : wake;
            }
        }
        return lines;
    }

    private static String tool(String... command) throws InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(Map.of("GOOS", "wasip1", "GOARCH", "wasm"));
        try {
            Process process = builder.start();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertEquals(0, process.waitFor(), output);
            return output;
        } catch (IOException missing) {
            return abort("this needs Node.js 26 and Go 1.27, or later");
        }
    }
}
