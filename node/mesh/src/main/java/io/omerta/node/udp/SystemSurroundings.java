package io.omerta.node.udp;

import io.omerta.node.mesh.Surroundings;
import java.security.SecureRandom;
import java.util.function.LongSupplier;

/** The real ones. */
final class SystemSurroundings implements Surroundings {
    private final SecureRandom random = new SecureRandom();
    private final LongSupplier wallNanos;

    SystemSurroundings(LongSupplier wallNanos) {
        this.wallNanos = wallNanos;
    }

    @Override
    public void random(byte[] bytes) {
        random.nextBytes(bytes);
    }

    @Override
    public long epochMillis() {
        return Math.floorDiv(wallNanos.getAsLong(), 1_000_000);
    }
}
