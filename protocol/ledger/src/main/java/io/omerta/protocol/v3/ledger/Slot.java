package io.omerta.protocol.v3.ledger;

import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A place that only one statement can take: the place after an entry, or the outcome of a lock.
 *
 * @param entry the previous entry or the lock; null for the beginning of the account's chain
 */
@API(status = API.Status.INTERNAL)
public record Slot(PeerId account, @Nullable Hash entry, boolean isOutcome) {
    public static Slot after(PeerId account, @Nullable Hash previous) {
        return new Slot(account, previous, false);
    }

    public static Slot outcomeOf(Lock lock) {
        return new Slot(lock.account(), lock.id(), true);
    }
}
