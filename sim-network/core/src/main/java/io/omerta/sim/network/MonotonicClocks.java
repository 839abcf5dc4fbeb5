package io.omerta.sim.network;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.fault.Conditions;
import java.util.TreeMap;

/** Clocks that follow a node's drift but not its jumps, and count from its last start. */
final class MonotonicClocks implements NodeLifecycle {
    /** A clock showed {@code shownNanos} at {@code atNanos}, and has had one drift since. */
    private record Reading(long atNanos, long shownNanos, double drift) {
        long at(long nowNanos) {
            return shownNanos + (nowNanos - atNanos) + Math.round((nowNanos - atNanos) * drift);
        }
    }

    private static final Reading TRUE_TIME = new Reading(0, 0, 0);

    private final EventKernel kernel;
    private final Conditions conditions;
    private final int nodes;

    /** Of the nodes that have drifted. */
    private final TreeMap<Integer, Reading> readings = new TreeMap<>();

    /** What each clock had counted at the node's last restart; empty until there is one. */
    private long[] origins = {};

    MonotonicClocks(EventKernel kernel, Conditions conditions, int nodes) {
        this.kernel = kernel;
        this.conditions = conditions;
        this.nodes = nodes;
        conditions.watch(this::onChange);
    }

    private void onChange(int node) {
        double drift = Math.max(-1, conditions.clockDrift(node));
        if (drift != readings.getOrDefault(node, TRUE_TIME).drift()) {
            readings.put(node, new Reading(kernel.now(), counted(node), drift));
        }
    }

    private long counted(int node) {
        return readings.getOrDefault(node, TRUE_TIME).at(kernel.now());
    }

    long nanos(int node) {
        return counted(node) - (origins.length == 0 ? 0 : origins[node]);
    }

    @Override
    public void onRestart(int node) {
        origins = origins.length == 0 ? new long[nodes] : origins;
        origins[node] = counted(node);
    }
}
