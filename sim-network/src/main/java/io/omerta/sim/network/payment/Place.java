package io.omerta.sim.network.payment;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import org.jspecify.annotations.Nullable;

/** What a lock follows: only one can count that follows the same. */
record Place(PeerId account, @Nullable Hash before) {
    static Place of(MoneyLock lock) {
        return new Place(lock.account(), lock.before());
    }
}
