package io.omerta.protocol.v3.statement;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.wire.Hash;
import java.util.Optional;

/**
 * What all nodes of a network agree on from its beginning, with the local rules of one node.
 *
 * @param id binds statements to this network
 */
public record Network(Hash id, MoneyTerms locks, LedgerTerms ledger) {

    /** The network's id if it has a base, since that is the base's hash. */
    public Optional<Hash> baseId() {
        return ledger.base() == null ? Optional.empty() : Optional.of(id);
    }
}
