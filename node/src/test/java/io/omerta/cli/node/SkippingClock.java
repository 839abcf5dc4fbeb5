package io.omerta.cli.node;

import io.omerta.node.host.HostClock;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.OptionalLong;

/** A clock that a test can wind forward, in all processes that map the same file. */
final class SkippingClock implements HostClock {
    private static final VarHandle LONGS = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

    private final HostClock system = HostClock.system();
    private final ByteBuffer shared;
    private OptionalLong heldNanos = OptionalLong.empty();
    private long lagNanos;

    SkippingClock(Path file) throws IOException {
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            shared = channel.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES);
        }
    }

    void skip(Duration time) {
        LONGS.setVolatile(shared, 0, skippedNanos() + time.toNanos());
    }

    /** Stops the time of day in this process. Timers go on. */
    synchronized void hold() {
        heldNanos = OptionalLong.of(wallNanos());
    }

    /** The time of day goes on from where it was held, so that nodes see no jump. */
    synchronized void release() {
        long held = heldNanos.orElseThrow();
        heldNanos = OptionalLong.empty();
        lagNanos += wallNanos() - held;
    }

    private long skippedNanos() {
        return (long) LONGS.getVolatile(shared, 0);
    }

    @Override
    public synchronized long wallNanos() {
        return heldNanos.orElse(system.wallNanos() + skippedNanos() - lagNanos);
    }

    @Override
    public long elapsedNanos() {
        return system.elapsedNanos() + skippedNanos();
    }
}
