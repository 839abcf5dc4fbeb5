package io.omerta.sim.replication;

import java.util.function.BooleanSupplier;

/** Asks a set of replications to end early, from any thread; a shutdown hook for instance. */
public final class CancellationToken {
    private final BooleanSupplier condition;
    private volatile boolean cancelled;

    /** One that waits for {@link #cancel}. */
    public CancellationToken() {
        this(() -> false);
    }

    /** @param condition cancels it as well, and has to stay true then; asked by the threads of the replications */
    public CancellationToken(BooleanSupplier condition) {
        this.condition = condition;
    }

    /** Cancels, for good. */
    public void cancel() {
        cancelled = true;
    }

    public boolean isCancelled() {
        return cancelled || condition.getAsBoolean();
    }
}
