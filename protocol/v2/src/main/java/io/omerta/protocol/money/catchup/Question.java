package io.omerta.protocol.money.catchup;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;

/**
 * What a peer has missed while it slept, and whom it believes about that.
 *
 * @param locks that might count
 * @param accounts whose balances it doubts
 */
public record Question(List<PeerId> witnesses, List<Hash> locks, List<PeerId> accounts) {
    public Question {
        witnesses = List.copyOf(witnesses);
        locks = List.copyOf(locks);
        accounts = List.copyOf(accounts);
    }
}
