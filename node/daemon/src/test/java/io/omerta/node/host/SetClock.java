package io.omerta.node.host;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** The system's clock, of a computer on which it can be set, and which can sleep. */
public final class SetClock implements HostClock {
    private final HostClock system = HostClock.system();
    private final AtomicLong errorNanos = new AtomicLong();
    private final AtomicLong sleptNanos = new AtomicLong();
    private final AtomicLong skippedNanos = new AtomicLong();

    /** Sets it forward, or back. */
    public SetClock move(Duration by) {
        errorNanos.addAndGet(by.toNanos());
        return this;
    }

    /** As if the computer had slept, and knew it. */
    public void sleep(Duration time) {
        sleptNanos.addAndGet(time.toNanos());
        move(time);
    }

    /** As if the time had passed. Unlike {@link #move}, this brings timers closer too. */
    public void skip(Duration time) {
        skippedNanos.addAndGet(time.toNanos());
    }

    /** By how much a time is ahead of the system's, to the nearest half minute. */
    public static Duration ahead(long nanos) {
        return Duration.ofSeconds(30 * Math.round((nanos - HostClock.system().wallNanos()) / 30e9));
    }

    @Override
    public long wallNanos() {
        return system.wallNanos() + errorNanos.get() + skippedNanos.get();
    }

    @Override
    public long elapsedNanos() {
        return system.elapsedNanos() + skippedNanos.get();
    }

    @Override
    public long sleptNanos() {
        return sleptNanos.get();
    }
}
