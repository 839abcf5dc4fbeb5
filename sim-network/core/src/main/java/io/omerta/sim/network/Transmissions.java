package io.omerta.sim.network;

import io.omerta.sim.kernel.EventKernel;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;

/** The unfinished transmissions of a network without contention, so that a throttle can change the rate of their remaining bytes. */
final class Transmissions {
    private static final int SWEEP_MIN = 8;

    private final EventKernel kernel;
    private final Links links;
    private final TreeMap<Integer, AtNode> byNode = new TreeMap<>();

    private final class Transmission {
        final int from;
        final int to;
        final long startNanos;
        final LongConsumer onMoved;
        long endNanos;
        double nanosPerByte;

        Transmission(int from, int to, long startNanos, long endNanos, LongConsumer onMoved) {
            this.from = from;
            this.to = to;
            this.startNanos = startNanos;
            this.endNanos = endNanos;
            this.onMoved = onMoved;
            this.nanosPerByte = links.slowestNanosPerByte(from, to);
        }

        void retime() {
            double changed = links.slowestNanosPerByte(from, to);
            if (changed != nanosPerByte) {
                endNanos = Links.rescaled(endNanos, Math.max(startNanos, kernel.now()), nanosPerByte, changed);
                nanosPerByte = changed;
                onMoved.accept(endNanos);
            }
        }
    }

    private final class AtNode {
        final List<Transmission> all = new ArrayList<>();
        int sweepAt = SWEEP_MIN;

        void add(Transmission transmission) {
            if (all.size() >= sweepAt) {
                sweep();
            }
            all.add(transmission);
        }

        void sweep() {
            all.removeIf(transmission -> transmission.endNanos <= kernel.now());
            sweepAt = Math.max(SWEEP_MIN, 2 * all.size());
        }
    }

    Transmissions(EventKernel kernel, Links links) {
        this.kernel = kernel;
        this.links = links;
    }

    /** @param onMoved receives each new end of the transmission */
    void watch(int from, int to, long startNanos, long endNanos, LongConsumer onMoved) {
        if (endNanos > startNanos) {
            Transmission transmission = new Transmission(from, to, startNanos, endNanos, onMoved);
            byNode.computeIfAbsent(from, none -> new AtNode()).add(transmission);
            byNode.computeIfAbsent(to, none -> new AtNode()).add(transmission);
        }
    }

    /** @param arrival schedules the arrival for a given end of the transmission, and returns its handle */
    void schedule(int from, int to, long startNanos, long endNanos, LongUnaryOperator arrival) {
        long[] handle = {arrival.applyAsLong(endNanos)};
        watch(from, to, startNanos, endNanos, moved -> {
            if (kernel.cancel(handle[0])) {
                handle[0] = arrival.applyAsLong(moved);
            }
        });
    }

    void onRatesChanged(int node) {
        AtNode at = byNode.get(node);
        if (at != null) {
            at.sweep();
            at.all.forEach(Transmission::retime);
        }
    }
}
