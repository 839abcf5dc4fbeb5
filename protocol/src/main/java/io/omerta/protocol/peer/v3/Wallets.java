package io.omerta.protocol.peer.v3;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.Wallet;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Reads the owner's {@link Wallet} from a node. Payments without a session are in the balance, but are no deals. */
record Wallets(PeerId self, LedgerNode node, Deals deals, StoredTrust trust) {
    Wallet wallet(long nowSeconds) {
        Ledger ledger = node.history().ledger();
        List<Wallet.Deal> shown = new ArrayList<>();
        long locked = 0;
        long incoming = 0;
        for (Deals.Deal deal : deals.all()) {
            Wallet.Deal read = read(deal);
            shown.add(read);
            if (read.isIncome()) {
                incoming += Math.max(
                        0, read.claimedMicros() - ledger.paidMicros(deal.lock().id()));
            } else if (read.step() == Wallet.Step.OPEN
                    && ledger.counts(deal.lock().id())) {
                locked += deal.lock().amountMicros() - read.claimedMicros();
            }
        }
        shown.sort(Comparator.comparingLong(deal -> -deal.lock().startSeconds()));
        return new Wallet(
                ledger.balanceMicros(self),
                node.keptMicros(),
                locked,
                incoming,
                true,
                trust.belief().leftMicros(nowSeconds),
                shown,
                Wallet.Trusted.all(trust.belief(), trust.anchors(nowSeconds), nowSeconds));
    }

    private Wallet.Deal read(Deals.Deal deal) {
        History history = node.history();
        MoneyLock lock = deal.lock();
        Fact.Outcome outcome = (Fact.Outcome) history.slots().winner(new Slot(lock.account(), lock.id(), true));
        Wallet.Step step;
        if (!history.ledger().isOnChain(lock.id())) {
            step = Wallet.Step.CONTESTED;
        } else if (outcome == null) {
            step = Wallet.Step.OPEN;
        } else {
            step = history.ledger().counts(lock.id()) ? Wallet.Step.COUNTS : Wallet.Step.CLOSED;
        }
        long claimed = outcome == null
                ? deal.totalMicros()
                : Math.max(outcome.totalMicros(), history.ledger().promisedMicros(lock.id()));
        return new Wallet.Deal(lock, lock.provider().equals(self), step, claimed, 0);
    }

    /** The fees of all counted entries. There are no deposits. */
    Wallet.Charges charges() {
        History history = node.history();
        return new Wallet.Charges(
                history.ledger().account(self).counted() * history.terms().feeMicros(), 0);
    }
}
