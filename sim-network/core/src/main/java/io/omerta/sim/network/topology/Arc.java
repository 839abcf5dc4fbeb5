package io.omerta.sim.network.topology;

/**
 * One direction of an edge.
 *
 * @param bitsPerSecond infinite if it has no limit
 */
record Arc(int from, int to, long nanos, double loss, double bitsPerSecond) {
    Arc between(int start, int end) {
        return start == from && end == to ? this : new Arc(start, end, nanos, loss, bitsPerSecond);
    }
}
