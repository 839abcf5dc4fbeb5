package io.omerta.protocol.v3.statement;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.wire.Hash;
import java.util.Optional;

/**
 * What all nodes of a network agree on from its beginning.
 *
 * @param id binds statements to this network
 */
public record Network(Hash id, MoneyTerms locks, LedgerTerms ledger) {
    public static final int GRACE_DAYS_MIN = 7;

    public Network {
        if (locks.graceSeconds() < (long) GRACE_DAYS_MIN * MoneyTerms.DAY) {
            throw new IllegalArgumentException("protocol v3 needs a grace period of at least " + GRACE_DAYS_MIN
                    + " days for all locks, but the terms give " + locks.graceSeconds() / MoneyTerms.DAY
                    + " days");
        }
    }

    /** The network's id if it has a base, since that is the base's hash. */
    public Optional<Hash> baseId() {
        return ledger.base() == null ? Optional.empty() : Optional.of(id);
    }
}
