package io.omerta.sim.network;

import io.omerta.sim.network.DisconnectHandler.Reason;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tells nodes of their broken connections. A busy or paused node hears late, and what it sends until then still belongs to the broken
 * connection: otherwise its peer would see a gap of which the node knows nothing. It also hears only after the last message of a
 * crashed peer, as a socket reports its end after its data.
 */
final class Disconnections implements NodeLifecycle {
    private final NodeStates states;
    private final int timer;

    /** By node and peer. */
    private final TreeMap<Long, Reason> untold = new TreeMap<>();

    /** By node and peer, how many broken connections may still bring messages. */
    private final TreeMap<Long, Integer> draining = new TreeMap<>();

    Disconnections(NodeStates states, DisconnectHandler handler) {
        this.states = states;
        this.timer = states.timerKind(
                "disconnect",
                (node, peer, body) -> {
                    Reason reason = draining.containsKey(key(node, peer)) ? null : untold.remove(key(node, peer));
                    if (reason != null) {
                        handler.onDisconnect(node, (int) peer, reason);
                    }
                },
                null);
        states.addLifecycle(this);
    }

    void onBroken(int node, int peer, Reason reason) {
        if (states.isUp(node) && untold.putIfAbsent(key(node, peer), reason) == null) {
            states.startTimer(node, timer, 0, peer, null);
        }
    }

    void onDraining(int node, int peer, boolean begins) {
        draining.merge(
                key(node, peer), begins ? 1 : -1, (count, change) -> count + change == 0 ? null : count + change);
        if (!begins && untold(node, peer) != null) {
            states.startTimer(node, timer, 0, peer, null);
        }
    }

    /** Why the connection broke, if the node has yet to hear of it. */
    @Nullable
    Reason untold(int node, int peer) {
        return untold.isEmpty() ? null : untold.get(key(node, peer));
    }

    @Override
    public void onCrash(int node, boolean durableStateLost) {
        untold.subMap(key(node, 0), key(node + 1, 0)).clear();
    }

    private static long key(int node, long peer) {
        return (long) node << 32 | peer;
    }
}
