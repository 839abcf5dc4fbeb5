package io.omerta.cli.cluster;

import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the programs by which a cluster is spoken to. */
final class Tool {
    private static final long PATIENCE_SECONDS = 120;

    private Tool() {}

    /** How a program ended, and what it said. */
    record Answer(int exit, String out, String err) {
        boolean good() {
            return exit == 0;
        }
    }

    /**
     * Runs a program to its end.
     *
     * @param absent what to do if it is not there
     * @throws InvalidInputException if it is not there, or does not end
     */
    static Answer run(List<String> command, String absent) {
        return run(command, Redirect.PIPE, absent, PATIENCE_SECONDS);
    }

    /** The same with a file as its standard input. */
    static Answer run(List<String> command, Path input, String absent) {
        return run(command, Redirect.from(input.toFile()), absent, PATIENCE_SECONDS);
    }

    static Answer run(List<String> command, Redirect input, String absent, long patienceSeconds) {
        try {
            // To files: whoever reads a pipe waits for as long as the program keeps it open.
            Path out = Files.createTempFile("omerta-", ".out");
            try {
                Path err = Files.createTempFile("omerta-", ".err");
                try {
                    Process process = new ProcessBuilder(command)
                            .redirectInput(input)
                            .redirectOutput(out.toFile())
                            .redirectError(err.toFile())
                            .start();
                    process.getOutputStream().close();
                    if (!process.waitFor(patienceSeconds, TimeUnit.SECONDS)) {
                        process.destroyForcibly();
                        throw new InvalidInputException(
                                command.get(0) + " gave no answer within " + patienceSeconds + " s");
                    }
                    return new Answer(process.exitValue(), text(out), text(err));
                } finally {
                    Files.delete(err);
                }
            } finally {
                Files.delete(out);
            }
        } catch (IOException e) {
            throw new InvalidInputException("cannot run " + command.get(0) + "; " + absent, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InvalidInputException("interrupted while " + command.get(0) + " was running", e);
        }
    }

    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
    }
}
