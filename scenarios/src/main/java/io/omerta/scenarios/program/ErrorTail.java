package io.omerta.scenarios.program;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Drains a program's standard error and keeps its end. */
final class ErrorTail {
    private static final int BYTES_MAX = 16 << 10;
    private static final int LINES_SHOWN = 12;

    /** The line that names an uncaught error in Python, Go, Rust, JavaScript or Java. */
    private static final Pattern CAUSE =
            Pattern.compile("^(panic:|fatal error:|thread .* panicked|[\\w.]*(Error|Exception)\\b)");

    private final InputStream errors;
    private final Thread reader;
    private byte[] tail = {};
    private volatile boolean isShown;

    ErrorTail(InputStream errors) {
        this.errors = errors;
        this.reader = new Thread(this::drain, "program errors");
        reader.setDaemon(true);
        reader.start();
    }

    private void drain() {
        byte[] chunk = new byte[BYTES_MAX];
        try (errors) {
            for (int count = errors.read(chunk); count >= 0; count = errors.read(chunk)) {
                add(chunk, count);
            }
        } catch (IOException closed) {
            // The process has ended.
        }
    }

    private synchronized void add(byte[] chunk, int count) {
        int kept = Math.min(tail.length, BYTES_MAX - count);
        tail = Arrays.copyOfRange(tail, tail.length - kept, tail.length + count);
        System.arraycopy(chunk, 0, tail, kept, count);
        if (isShown) {
            System.err.write(chunk, 0, count);
        }
    }

    /** Begins a replication. */
    synchronized void restart(boolean shown) {
        tail = new byte[0];
        isShown = shown;
    }

    /** Lets the last lines of a shown replication through; a pipe cannot tell when they have all been read. */
    void settle() {
        if (isShown) {
            await(50);
        }
    }

    private void await(long millis) {
        try {
            reader.join(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private List<String> lines() {
        await(2_000);
        synchronized (this) {
            return new String(tail, StandardCharsets.UTF_8)
                    .lines()
                    .map(Excerpt::of)
                    .filter(line -> !line.isBlank())
                    .toList();
        }
    }

    /** The uncaught error with which the process ended, if it names one. */
    Optional<String> cause() {
        return lines().stream().filter(CAUSE.asPredicate()).reduce((earlier, later) -> later);
    }

    /** The last lines of a process that has ended, for a message. */
    String describe() {
        List<String> lines = lines();
        return lines.isEmpty()
                ? "standard error: empty"
                : "end of standard error:\n    "
                        + String.join("\n    ", lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size()));
    }
}
