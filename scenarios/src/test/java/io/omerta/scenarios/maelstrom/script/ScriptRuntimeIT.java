package io.omerta.scenarios.maelstrom.script;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.maelstrom.runtime.NodeFailure;
import io.omerta.scenarios.maelstrom.runtime.NodeProgram;
import io.omerta.scenarios.maelstrom.runtime.NodeRuntime;
import io.omerta.scenarios.maelstrom.runtime.RunningNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptRuntimeIT {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            no-such-python | needs "no-such-python", which cannot be started: No such file or directory; install Python 3.15 or newer
            false          | cannot be loaded by its interpreter; install Python 3.15 or newer, or name one with workload.interpreter
            """)
    void aMissingOrWrongInterpreterIsNamed(String interpreter, String message) throws Exception {
        NodeProgram program = new NodeProgram(folder.resolve("a.py"), List.of(), folder, List.of(interpreter), 1);
        try (NodeRuntime runtime = ScriptKind.PYTHON.open(program)) {
            NodeFailure failure =
                    assertThrows(NodeFailure.class, () -> runtime.start(1).step(0, 0, List.of()));
            assertEquals(NodeFailure.Kind.CANNOT_START, failure.kind());
            assertTrue(failure.getMessage().startsWith(message), failure.getMessage());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "#!/no/such/python3\nwhile True: print(input())",
                "#!/no/such/python3 -Bu\nimport sys\nfor line in sys.stdin: print(line, end='')"
            })
    void aFirstLineThatNamesAnotherComputersInterpreterIsPassedOverButNotItsBuffering(String source) throws Exception {
        Path script = folder.resolve("server");
        Scripts scripts = new Scripts(ScriptKind.PYTHON, script);
        Files.writeString(script, source);
        try (NodeRuntime runtime =
                ScriptKind.PYTHON.open(new NodeProgram(script, List.of(), folder, List.of(), scripts.timeoutNanos))) {
            assertEquals(Scripts.ECHOED, scripts.run(runtime, 1));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            python     | while True: print(input())
            javascript | process.stdin.pipe(process.stdout)
            """)
    void processesAreReusedAndNoneIsLeftBehind(String language, String source) throws Exception {
        Scripts scripts = new Scripts(
                language.equals("python") ? ScriptKind.PYTHON : ScriptKind.JAVASCRIPT, folder.resolve("node"));
        List<ProcessHandle> processes;
        try (NodeRuntime runtime = scripts.open(source)) {
            RunningNode unfinished = runtime.start(1);
            String longLine = "é".repeat(200_000);
            assertEquals(
                    List.of(longLine), unfinished.step(0, 0, List.of(longLine)).output());
            for (int seed = 0; seed < 5; seed++) {
                assertEquals(Scripts.ECHOED, scripts.run(runtime, seed));
            }
            assertEquals(
                    2, ProcessHandle.current().children().filter(this::isOurs).count());
            assertTrue(runtime.cpuNanos() > 0);
            processes =
                    ProcessHandle.current().descendants().filter(this::isOurs).toList();
        }
        for (long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
                processes.stream().anyMatch(this::isOurs); ) {
            assertTrue(System.nanoTime() < end, "left behind: " + processes);
            Thread.sleep(10);
        }
    }

    /** One that has ended has no command line. */
    private boolean isOurs(ProcessHandle process) {
        return process.info().commandLine().orElse("").contains(folder.toString());
    }
}
