package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.process.ThisProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a command with the launcher's JVM options. The tests' own JVM has no optimising compiler. */
public final class LongSimulation {
    /** Longer than all of CI, where these commands get only the CPU time that other tests leave. */
    private static final int TIMEOUT_MINUTES = 60;

    private LongSimulation() {}

    /** Asserts exit status 0 and returns standard output. Both streams are kept in {@code folder}. */
    public static String output(Path folder, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(ThisProgram.words());
        command.removeAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(
                1,
                List.of("-ea", "-Dfile.encoding=UTF-8", "@" + Project.ROOT.resolve("node/launcher/simulation.args")));
        command.addAll(List.of(arguments));
        Path out = folder.resolve("stdout");
        Path err = folder.resolve("stderr");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
        builder.environment().put("LC_ALL", "C.UTF-8");
        Process process = builder.start();
        try {
            assertTrue(process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES), "still running: " + List.of(arguments));
            assertEquals(0, process.exitValue(), Files.readString(out) + Files.readString(err));
            return Files.readString(out);
        } finally {
            process.destroyForcibly();
        }
    }
}
