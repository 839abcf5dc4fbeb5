package io.omerta.sim.network.session;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.LongSupplier;

/**
 * Money that no lock has set aside, and that cannot be spent all the same: fees, and what closings have just freed or paid. It is reckoned by the rules and not read from books, so that books which keep money back show as
 * locks that fail.
 */
final class WithheldFunds {

    /** The most that a lock costs besides its amount. */
    final long feeMicros;

    /** A closing counts when it arrives, and an account keeps a few fees for repeats and top-ups. */
    private static final long ARRIVES_MILLIS = 10_000;

    private static final int FEES_KEPT = 10;

    private record Due(long atMillis, int node, long micros) {}

    private final LongSupplier nowMillis;
    private final Map<Integer, Long> withheldMicros = new LinkedHashMap<>();
    private final Queue<Due> due = new PriorityQueue<>(Comparator.comparingLong(Due::atMillis));

    WithheldFunds(long feeMicros, LongSupplier nowMillis) {
        this.feeMicros = feeMicros;
        this.nowMillis = nowMillis;
    }

    /** Of a node, now. */
    long micros(int node) {
        release();
        return FEES_KEPT * feeMicros + withheldMicros.getOrDefault(node, 0L);
    }

    /** A node asks for a lock. */
    void charge(int node) {
        withheldMicros.merge(node, feeMicros, Long::sum);
    }

    /** It has signed none. */
    void refund(int node) {
        withheldMicros.merge(node, -feeMicros, Long::sum);
    }

    /** A closing gives money to a node. */
    void received(int node, long micros) {
        release();
        withheldMicros.merge(node, micros, Long::sum);
        due.add(new Due(nowMillis.getAsLong() + ARRIVES_MILLIS, node, micros));
    }

    private void release() {
        while (!due.isEmpty() && due.element().atMillis() <= nowMillis.getAsLong()) {
            Due next = due.remove();
            withheldMicros.merge(next.node(), -next.micros(), Long::sum);
        }
    }
}
