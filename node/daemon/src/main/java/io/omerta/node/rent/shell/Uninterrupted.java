package io.omerta.node.rent.shell;

import io.omerta.node.rent.VmLostException;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Work on its own thread. An interrupt of the waiting thread would otherwise close the connection and leave the outcome unknown. */
public final class Uninterrupted<T> {
    private final FutureTask<T> task;

    /** Starts the work. */
    public Uninterrupted(Callable<T> work) {
        task = new FutureTask<>(work);
        Thread thread = new Thread(task, "work on a VM");
        thread.setDaemon(true);
        thread.start();
    }

    boolean isDone() {
        return task.isDone();
    }

    /** Waits for the result. After an interrupt the work continues, and can be awaited again. */
    public T await() throws IOException, InterruptedException {
        try {
            return task.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof VmLostException lost) {
                throw lost;
            }
            throw new IOException(e.getCause() == null ? null : e.getCause().getMessage(), e);
        }
    }
}
