package io.omerta.sim.network.payment;

import java.util.function.IntToLongFunction;

/**
 * A statement of honest trade on its way to all peers. Arrival times are computed on demand, so it takes no event or storage per peer.
 *
 * @param number in the order of sending
 * @param latestSeconds by when it has reached every peer that is always online; never less than that of an earlier broadcast
 * @param arrivalSeconds by peer; after the second in which it was sent
 */
record Broadcast(Statement statement, long number, long latestSeconds, IntToLongFunction arrivalSeconds) {
    Delivery to(PaymentPeer peer) {
        return new Delivery(arrivalSeconds.applyAsLong(peer.number()), number, statement, false);
    }
}
