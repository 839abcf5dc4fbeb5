package io.omerta.protocol.peer.v3;

import io.omerta.protocol.money.Settled;
import io.omerta.protocol.v3.ledger.Account;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Item;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.math.BigInteger;

/** The ledger or the firm ledger, as owners and checks read it. The id of a payment may stand for that of a lock. */
public record Balances(History history, Ledger ledger) implements Settled {
    @Override
    public boolean counts(Hash lock) {
        return ledger.counts(lock);
    }

    @Override
    public long paidMicros(Hash lock) {
        return ledger.paidMicros(lock);
    }

    /** Once a lock has an outcome, its provider gets more only if the consumer tops it up. */
    @Override
    public long capMicros(Hash id) {
        if (!(history.fact(id) instanceof Fact.Lock lock)) {
            return ledger.promisedMicros(id);
        }
        Slot slot = Slot.outcomeOf(lock);
        boolean isOpen = (ledger.equals(history.firm())
                        ? history.slots().decided(slot)
                        : history.slots().winner(slot))
                == null;
        return isOpen ? lock.amountMicros() : ledger.promisedMicros(id);
    }

    @Override
    public long freeMicros(PeerId account) {
        return ledger.balanceMicros(account);
    }

    /** Reads the account's chain. An entry that is not on it is not covered. */
    @Override
    public long freeAfterMicros(Hash lock) {
        if (!ledger.isOnChain(lock)) {
            return -1;
        }
        Fact.Entry link = ledger.link(lock);
        Account account = ledger.account(link.account());
        BigInteger micros = BigInteger.valueOf(account.balanceMicros());
        boolean isLater = true;
        for (Item item : ledger.chain(link.account(), Long.MAX_VALUE)) {
            isLater &= !item.entry().equals(link);
            boolean counts = item.position() <= account.counted();
            if (isLater == counts) {
                BigInteger cost = BigInteger.valueOf(item.costMicros())
                        .add(BigInteger.valueOf(history.terms().feeMicros()));
                micros = counts ? micros.add(cost) : micros.subtract(cost);
            }
        }
        return micros.max(BigInteger.valueOf(Long.MIN_VALUE))
                .min(BigInteger.valueOf(Long.MAX_VALUE))
                .longValue();
    }
}
