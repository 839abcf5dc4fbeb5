package io.omerta.scenarios.maelstrom.script;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.omerta.scenarios.maelstrom.runtime.FileGuard;
import io.omerta.scenarios.maelstrom.runtime.NodeFailure;
import io.omerta.scenarios.maelstrom.runtime.NodeProgram;
import io.omerta.scenarios.maelstrom.runtime.NodeRuntime;
import io.omerta.scenarios.maelstrom.runtime.RunningNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs small scripts for a virtual second, in which "a" arrives at 0 ms, and "b" and "ü" together at 100 ms. */
final class Scripts {
    static final List<String> ECHOED = List.of("0 a", "100 b", "100 ü");

    private static final long MILLISECOND = 1_000_000;
    private static final long EPOCH_NANOS = 1_700_000_000_000L * MILLISECOND;

    private final ScriptKind kind;
    private final Path file;
    private final List<String> interpreter;

    long timeoutNanos = 10_000 * MILLISECOND;
    int steps;
    String errors = "";

    /** The system property {@code omerta.python} or {@code omerta.javascript} names another interpreter. */
    Scripts(ScriptKind kind, Path file, String... options) throws InterruptedException {
        this.kind = kind;
        this.file = file;
        String command = System.getProperty("omerta." + kind.name(), kind == ScriptKind.PYTHON ? "python3" : "node");
        this.interpreter = Stream.concat(Stream.of(command), Stream.of(options)).toList();
        try {
            new ProcessBuilder(interpreter.get(0), "--version").start().waitFor();
        } catch (IOException missing) {
            assumeTrue(false, "this needs " + interpreter.get(0));
        }
    }

    NodeRuntime open(String source) throws IOException, NodeFailure {
        Files.writeString(file, source);
        return kind.open(new NodeProgram(file, List.of("x"), file.getParent(), interpreter, timeoutNanos));
    }

    /** Each line of output after the millisecond at which it left. */
    List<String> run(NodeRuntime runtime, long seed) throws NodeFailure {
        List<String> lines = new ArrayList<>();
        FileGuard files = new FileGuard();
        steps = 0;
        errors = "";
        try (RunningNode node = runtime.start(seed)) {
            for (long now = 0; now < 1_000 * MILLISECOND; steps++) {
                long second = 100 * MILLISECOND;
                List<String> input = now == 0 ? List.of("a") : now == second ? List.of("b", "ü") : List.of();
                RunningNode.Step step = files.step(node, now, EPOCH_NANOS + now, input);
                for (String line : step.output()) {
                    lines.add(now / MILLISECOND + " " + line);
                }
                errors += step.errors();
                long wake = step.wakeNanos().orElse(Long.MAX_VALUE);
                assertTrue(wake > now, "a timer in the past");
                now = now < second ? Math.min(second, wake) : wake;
            }
        }
        return lines;
    }

    /** Also requires that a reused process repeats it. */
    List<String> run(String source) throws IOException, NodeFailure {
        try (NodeRuntime runtime = open(source)) {
            List<String> lines = run(runtime, 1);
            assertEquals(lines, run(runtime, 1));
            return lines;
        } catch (NodeFailure failure) {
            throw new AssertionError(failure.getMessage() + "\n" + failure.errors(), failure);
        }
    }

    /** Each line is the same in another process, and differs with another seed. */
    void assertFollowsSeed(String source) throws IOException, NodeFailure {
        List<String> lines = run(source);
        try (NodeRuntime runtime = open(source)) {
            List<String> others = run(runtime, 2);
            assertEquals(lines, run(runtime, 1));
            assertTrue(!lines.isEmpty() && lines.stream().noneMatch(others::contains), lines + " and " + others);
        }
    }

    NodeFailure assertFails(String source, NodeFailure.Kind expected, String message) throws IOException, NodeFailure {
        try (NodeRuntime runtime = open(source)) {
            NodeFailure failure = assertThrows(NodeFailure.class, () -> run(runtime, 1));
            assertTrue(failure.getMessage().startsWith(message), failure.getMessage() + "\n" + failure.errors());
            assertEquals(expected, failure.kind());
            return failure;
        }
    }
}
