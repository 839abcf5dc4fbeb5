package io.omerta.node.host;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/** The clocks of the operating system. */
final class SystemClock implements HostClock {
    /** Linux counts there the seconds since its start, those of sleep too. */
    private static final Path UPTIME = Path.of("/proc/uptime");

    private volatile long sleptNanos;

    @Override
    public long wallNanos() {
        Instant now = Instant.now();
        return now.getEpochSecond() * 1_000_000_000 + now.getNano();
    }

    @Override
    public long elapsedNanos() {
        return System.nanoTime();
    }

    @Override
    public long sleptNanos() {
        try {
            String seconds = Files.readString(UPTIME).split(" ", 2)[0];
            sleptNanos = new BigDecimal(seconds).movePointRight(9).longValue() - elapsedNanos();
            return sleptNanos;
        } catch (IOException | NumberFormatException unknown) {
            return sleptNanos;
        }
    }
}
