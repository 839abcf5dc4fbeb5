package io.omerta.cli.soak;

import io.omerta.node.devnet.StepFailedException;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** What the owners of a soak's nodes do at the same time. */
final class Tasks implements AutoCloseable {
    interface Task {
        void run() throws InterruptedException, StepFailedException;
    }

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<Future<?>> begun = new ConcurrentLinkedQueue<>();

    void beside(Task task) {
        begun.add(threads.submit(callable(task)));
    }

    private static Callable<Boolean> callable(Task task) {
        return () -> {
            task.run();
            return true;
        };
    }

    /** Waits for all, and passes on the failure of any. */
    void awaitAll() throws InterruptedException, StepFailedException {
        for (Future<?> next = begun.poll(); next != null; next = begun.poll()) {
            try {
                next.get();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof StepFailedException failed) {
                    throw failed;
                }
                throw new IllegalStateException("a step of the soak has failed", e.getCause());
            }
        }
    }

    /** Gives up what is left. */
    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
