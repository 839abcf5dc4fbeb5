package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** One clock for several processes, whose rate a test can change. It needs Linux and GCC 16, and no support from the programs. */
final class FastClock {
    /** The size of {@code struct pace} in {@code fastclock.c}. */
    private static final int PACE_BYTES = 3 * Long.BYTES;

    private final Path library;
    private final Path file;
    private final ByteBuffer shared;
    private long gainedNanos;
    private long sinceNanos;
    private long rate = 1;

    FastClock(Path folder) throws IOException, InterruptedException {
        this.library = folder.resolve("fastclock.so");
        this.file = Files.createFile(folder.resolve("fastclock"));
        Path source = folder.resolve("fastclock.c");
        try (InputStream text = Objects.requireNonNull(FastClock.class.getResourceAsStream("fastclock.c"))) {
            Files.copy(text, source);
        }
        Process gcc = new ProcessBuilder(
                        "gcc",
                        "-std=c23",
                        "-O2",
                        "-Wall",
                        "-Werror",
                        "-shared",
                        "-fPIC",
                        "-o",
                        library.toString(),
                        source.toString())
                .redirectErrorStream(true)
                .start();
        String errors = new String(gcc.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, gcc.waitFor(), errors);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            this.shared = channel.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES + 2 * PACE_BYTES)
                    .order(ByteOrder.nativeOrder());
        }
        setRate(1);
    }

    /** A command that runs on this clock. */
    List<String> wrap(List<String> command) {
        return Stream.concat(Stream.of("env", "LD_PRELOAD=" + library, "FASTCLOCK=" + file), command.stream())
                .toList();
    }

    Instant now() {
        return Instant.now().plusNanos(gainedNanos + (System.nanoTime() - sinceNanos) * (rate - 1));
    }

    /** As if all processes were frozen until then. */
    void skipTo(Instant time) {
        gainedNanos += Duration.between(now(), time).toNanos();
        setRate(rate);
    }

    void setRate(long next) {
        long now = System.nanoTime();
        gainedNanos += (now - sinceNanos) * (rate - 1);
        sinceNanos = now;
        rate = next;
        int spare = 1 - (int) shared.getLong(0);
        shared.position(Long.BYTES + spare * PACE_BYTES)
                .putLong(gainedNanos)
                .putLong(sinceNanos)
                .putLong(rate);
        VarHandle.releaseFence();
        shared.putLong(0, spare);
    }
}
