package io.omerta.node.service;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Does something again and again on a thread of its own, until it is closed. */
final class Recurring implements AutoCloseable {
    private final ScheduledExecutorService executor;

    Recurring(String name, Duration first, Duration period, Runnable action) {
        executor = new ScheduledThreadPoolExecutor(
                1,
                task -> {
                    Thread thread = new Thread(task, name);
                    thread.setDaemon(true);
                    return thread;
                },
                new ThreadPoolExecutor.DiscardPolicy());
        var unused = executor.scheduleWithFixedDelay(action, first.toNanos(), period.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Begins at once, and ends by itself when it is done. */
    static Recurring until(String name, Duration period, BooleanSupplier isDone) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Recurring attempts = new Recurring(name, Duration.ZERO, period, () -> {
            if (!done.isDone() && isDone.getAsBoolean()) {
                done.complete(null);
            }
        });
        var unused = done.thenRun(attempts.executor::shutdown);
        return attempts;
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
