package io.omerta.sim.network;

import io.omerta.sim.kernel.EventKernel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One processor for each node, and what waits while it is {@linkplain Network#busy busy}. */
final class Processors {
    /** Instead of a kind of message. */
    static final int TIMER = -1;

    /**
     * A message to send, or a message or timer to handle.
     *
     * @param kind of the message, or {@link #TIMER}
     * @param onCrash runs instead of the action if the node crashes first
     */
    record Task(int kind, Runnable action, Runnable onCrash) {}

    private record Output(long dueNanos, Task task) {}

    /** Its times are on a clock that stands still while the node is paused. */
    private static final class Processor {
        final Deque<Output> outputs = new ArrayDeque<>(2);
        final Deque<Task> inputs = new ArrayDeque<>(2);
        long freeNanos;
        long pausedNanos;
        long pausedSinceNanos;

        /** Handle of the event that continues its work; 0 if there is none. */
        long event;
    }

    private final EventKernel kernel;
    private final IntPredicate isAwake;
    private final int eventType;

    /** Null for an idle node. */
    private final @Nullable Processor[] working;

    /** Discarded by a crash, and still to be reported. */
    private final Deque<Task> lost = new ArrayDeque<>();

    Processors(EventKernel kernel, int nodes, IntPredicate isAwake) {
        this.kernel = kernel;
        this.isAwake = isAwake;
        this.working = new Processor[nodes];
        this.eventType = kernel.eventType("processor", (node, source, a, b, c, body) -> proceed(node));
    }

    void addWork(int node, long nanos) {
        Processor processor = working[node];
        if (processor == null) {
            processor = new Processor();
            processor.pausedSinceNanos = kernel.now();
            working[node] = processor;
        }
        long begin = Math.max(processor.freeNanos, clock(node, processor));
        processor.freeNanos = begin + Math.min(nanos, EventKernel.MAX_TIME_NANOS - begin);
        schedule(node, processor);
    }

    long remainingNanos(int node) {
        Processor processor = working[node];
        return processor == null ? 0 : Math.max(0, processor.freeNanos - clock(node, processor));
    }

    /** Whether an event that arrives now has to wait. */
    boolean isOccupied(int node) {
        return working[node] != null;
    }

    int waitingInputs(int node) {
        return Objects.requireNonNull(working[node]).inputs.size();
    }

    /** Runs a task of an occupied node after all earlier inputs, and the work that they cause. */
    void addInput(int node, Task task) {
        Objects.requireNonNull(working[node]).inputs.add(task);
    }

    /** Runs a task of an occupied node when the work added so far is done. */
    void addOutput(int node, Task task) {
        Processor processor = Objects.requireNonNull(working[node]);
        processor.outputs.add(new Output(processor.freeNanos, task));
    }

    private long clock(int node, Processor processor) {
        return (isAwake.test(node) ? kernel.now() : processor.pausedSinceNanos) - processor.pausedNanos;
    }

    private void schedule(int node, Processor processor) {
        if (processor.event == 0 && isAwake.test(node)) {
            long due = processor.outputs.isEmpty()
                    ? processor.freeNanos
                    : processor.outputs.element().dueNanos();
            long at = Math.min(Math.max(kernel.now(), due + processor.pausedNanos), EventKernel.MAX_TIME_NANOS);
            processor.event = kernel.schedule(at, node + 1, eventType, node, 0, 0, 0, null);
        }
    }

    private void proceed(int node) {
        Processor processor = Objects.requireNonNull(working[node]);
        long now = clock(node, processor);
        while (!processor.outputs.isEmpty() && processor.outputs.element().dueNanos() <= now) {
            processor.outputs.remove().task().action().run();
        }
        if (processor.freeNanos <= now && !processor.inputs.isEmpty()) {
            processor.inputs.remove().action().run();
        }
        processor.event = 0;
        if (!processor.equals(working[node])) {
            return; // the handler has crashed its node
        }
        if (processor.freeNanos <= now && processor.inputs.isEmpty()) {
            working[node] = null;
        } else {
            schedule(node, processor);
        }
    }

    void onPause(int node) {
        Processor processor = working[node];
        if (processor != null) {
            kernel.cancel(processor.event);
            processor.event = 0;
            processor.pausedSinceNanos = kernel.now();
        }
    }

    void onResume(int node) {
        Processor processor = working[node];
        if (processor != null) {
            processor.pausedNanos += kernel.now() - processor.pausedSinceNanos;
            schedule(node, processor);
        }
    }

    void onCrash(int node) {
        Processor processor = working[node];
        if (processor != null) {
            working[node] = null;
            kernel.cancel(processor.event);
            tasks(processor).forEach(lost::add);
            processor.outputs.clear();
            processor.inputs.clear();
            while (!lost.isEmpty()) {
                lost.remove().onCrash().run();
            }
        }
    }

    long waitingMessages(int kind) {
        long count = lost.stream().filter(task -> task.kind() == kind).count();
        for (Processor processor : working) {
            count += processor == null
                    ? 0
                    : tasks(processor).filter(task -> task.kind() == kind).count();
        }
        return count;
    }

    private static Stream<Task> tasks(Processor processor) {
        return Stream.concat(processor.outputs.stream().map(Output::task), processor.inputs.stream());
    }
}
