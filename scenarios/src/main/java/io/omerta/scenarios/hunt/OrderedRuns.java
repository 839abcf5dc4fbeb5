package io.omerta.scenarios.hunt;

import io.omerta.scenarios.run.execute.HeapWatch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Makes runs on several threads, and hands out their results in the order in which the runs were added. For one caller. */
final class OrderedRuns<R> implements AutoCloseable {
    private final Deque<Supplier<R>> waiting = new ArrayDeque<>();
    private final Deque<Started<R>> started = new ArrayDeque<>();
    private final ExecutorService pool;
    private int threads;
    private volatile boolean isClosed;

    private record Started<R>(Supplier<R> run, CompletableFuture<R> result) {}

    OrderedRuns(int threads) {
        this.threads = threads;
        this.pool = Executors.newFixedThreadPool(
                threads, Thread.ofPlatform().name("hunt-", 0).daemon().factory());
    }

    /** @param run must give the same if it is made again */
    void add(Supplier<R> run) {
        waiting.add(run);
    }

    /** The runs whose results have not been handed out. */
    int size() {
        return started.size() + waiting.size();
    }

    /** Whether nobody wants the runs that are under way. */
    boolean isClosed() {
        return isClosed;
    }

    /**
     * The result of the earliest run; throws what that has thrown.
     *
     * @param most no more runs than these are begun, this one included
     */
    R next(long most) {
        while (threads > 1 && !waiting.isEmpty() && started.size() < Math.min(most, 4L * threads)) {
            Supplier<R> run = waiting.remove();
            started.add(new Started<>(run, CompletableFuture.supplyAsync(run, pool)));
        }
        Started<R> first = started.poll();
        if (first == null) {
            return waiting.remove().get();
        }
        try {
            return first.result().join();
        } catch (CompletionException failure) {
            if (HeapWatch.lacksMemory(failure)) {
                // It may fit alone, and whether it does must not depend on the number of cores.
                threads = 1;
                pool.close();
                return first.run().get();
            }
            throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
        }
    }

    /** Waits for the runs that have begun, and gives the results of those that did not throw. */
    List<R> drain() {
        pool.close();
        return started.stream()
                .map(Started::result)
                .filter(result -> !result.isCompletedExceptionally())
                .map(CompletableFuture::join)
                .toList();
    }

    @Override
    public void close() {
        isClosed = true;
        started.forEach(run -> run.result().cancel(false));
        pool.close();
    }
}
