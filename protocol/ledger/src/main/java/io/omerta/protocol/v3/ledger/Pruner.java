package io.omerta.protocol.v3.ledger;

import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.v3.ledger.Fact.Testimony;
import io.omerta.protocol.wire.Hash;

/**
 * Removes from a {@link History} what is sealed and settled, so that its size follows the accounts and not the years. Balances, heads and
 * the effect of new statements stay the same.
 *
 * <p>This is only for a simulation in which no statement has a rival, is repeated, topped up or added twice, and whose steward is never
 * replaced. A node cannot know that, and must also serve its history to newcomers.
 */
public final class Pruner {
    private final History history;
    private final Audit.Tally removed = new Audit.Tally();

    public Pruner(History history) {
        this.history = history;
    }

    /**
     * Removes a payment, a lock with its outcome, a testimony, or the ids in a seal, unless it can still matter. An account's entries go in
     * the order of its chain.
     *
     * @return false if it is too early
     */
    public boolean remove(Fact fact) {
        if (fact instanceof Entry entry) {
            return removeIfSettled(entry);
        }
        if (fact instanceof Testimony testimony && !testimony.ids().stream().allMatch(this::isSealedOrRemoved)) {
            return false;
        }
        history.forget(fact);
        return true;
    }

    private boolean isSealedOrRemoved(Hash id) {
        Fact fact = history.fact(id);
        return fact == null || history.slots().isSealed(fact);
    }

    private boolean removeIfSettled(Entry entry) {
        Slots slots = history.slots();
        Fact last = entry instanceof Lock lock ? slots.winner(Slot.outcomeOf(lock)) : entry;
        Hash previous = entry.previous();
        if (last == null
                || !slots.isSealed(last)
                || !slots.isSealed(entry)
                || !history.firm().counts(entry.id())
                || !history.ledger().counts(entry.id())
                || (previous != null && history.fact(previous) != null)) {
            return false;
        }
        removed.add(history.ledger().item(entry.id()), history.terms());
        history.forget(entry);
        if (entry instanceof Lock) {
            history.forget(last);
        }
        return true;
    }

    /** {@link Audit#of} the ledger, with the sums of the removed entries. */
    public Audit audit() {
        return Audit.of(history.ledger(), history.terms(), removed);
    }
}
