package io.omerta.sim.network;

import java.util.function.IntConsumer;
import org.apiguardian.api.API;

/**
 * A timer that each node has once; create it with {@link Network#timer}. It runs by the node's own clock, is lost when the node
 * crashes and waits while the node is paused. Once stopped or restarted it never fires for the earlier start.
 */
@API(status = API.Status.STABLE)
public final class NodeTimer {
    private final NodeStates states;
    private final int kind;
    private final long[] handles;

    /** Numbers the starts. It is the payload of the timer, and so a part of stored traces. */
    private final long[] generations;

    NodeTimer(NodeStates states, int nodes, String name, IntConsumer onExpiry) {
        this.states = states;
        this.handles = new long[nodes];
        this.generations = new long[nodes];
        this.kind = states.timerKind(name, (node, generation, body) -> onExpiry.accept(node), null);
    }

    /**
     * Starts the node's timer, replacing a running one.
     *
     * @param delayNanos at least 0
     */
    public void start(int node, long delayNanos) {
        stop(node);
        handles[node] = states.startTimer(node, kind, delayNanos, generations[node], null);
    }

    /** Stops the node's timer if it is running. */
    public void stop(int node) {
        generations[node]++;
        states.cancelTimer(handles[node]);
    }
}
