package io.omerta.scenarios.program;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeLifecycle;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/** Holds the samples and states that follow {@code busy} until that work is done, as the network holds messages and timers. */
final class AfterWork implements NodeLifecycle {
    /** @param workNanos the node's total work when the action was added */
    private record Waiting(long workNanos, Runnable action) {}

    private final Network network;
    private final int eventType;
    private final long[] workNanos;
    private final Map<Integer, Deque<Waiting>> waiting = new HashMap<>();

    AfterWork(Network network) {
        this.network = network;
        this.workNanos = new long[network.nodes()];
        this.eventType = network.kernel().eventType("program: work done", (node, source, a, b, c, queue) -> {
            // Queues are equal only to themselves; the event of an earlier one has nothing to do.
            if (queue != null && queue.equals(waiting.get(node))) {
                advance(node);
            }
        });
        network.addLifecycle(this);
    }

    void busy(int node, long nanos) {
        workNanos[node] += nanos;
        network.busy(node, nanos);
    }

    /** A flush that blocks is work too. */
    void sync(int node) {
        long before = network.busyNanos(node);
        network.disks().sync(node);
        workNanos[node] += network.busyNanos(node) - before;
    }

    /** Runs an action when the node's present work is done, or never if it crashes first. */
    void then(int node, Runnable action) {
        if (node < 0 || !network.isUp(node) || network.busyNanos(node) == 0) {
            action.run();
            return;
        }
        Deque<Waiting> queue = waiting.computeIfAbsent(node, any -> new ArrayDeque<>());
        queue.add(new Waiting(workNanos[node], action));
        if (queue.size() == 1) {
            advance(node);
        }
    }

    /** Runs what is due, and schedules the rest. */
    void advance(int node) {
        Deque<Waiting> queue = waiting.isEmpty() ? null : waiting.get(node);
        if (queue == null) {
            return;
        }
        long doneNanos = workNanos[node] - network.busyNanos(node);
        while (!queue.isEmpty() && queue.element().workNanos() - doneNanos <= 0) {
            queue.remove().action().run();
        }
        EventKernel kernel = network.kernel();
        if (queue.isEmpty()) {
            waiting.remove(node);
        } else if (network.isAwake(node)) {
            long left = Math.min(queue.element().workNanos() - doneNanos, EventKernel.MAX_TIME_NANOS - kernel.now());
            kernel.schedule(kernel.now() + left, EventKernel.CONTROL, eventType, node, 0, 0, 0, queue);
        }
    }

    @Override
    public void onResume(int node) {
        advance(node);
    }

    @Override
    public void onCrash(int node, boolean durableStateLost) {
        waiting.remove(node);
    }
}
