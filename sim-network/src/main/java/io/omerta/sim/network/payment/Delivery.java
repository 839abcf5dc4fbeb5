package io.omerta.sim.network.payment;

/**
 * The arrival of a statement at one peer.
 *
 * @param order among the arrivals of the same second
 * @param followsRead whether the ledger was read earlier in that second, so that the statement takes effect in the next
 */
record Delivery(long seconds, long order, Statement statement, boolean followsRead) implements Comparable<Delivery> {
    /** Within a second, the attacker's statements arrive after those of honest trade. */
    static final long ATTACK_ORDER = Long.MAX_VALUE / 2;

    @Override
    public int compareTo(Delivery other) {
        return seconds == other.seconds ? Long.compare(order, other.order) : Long.compare(seconds, other.seconds);
    }
}
