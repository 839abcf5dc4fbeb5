package io.omerta.protocol.peer.v3;

import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.node.Provider;
import io.omerta.protocol.v3.node.Service;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Optional;

/** Asks the node whether to serve, and gives its answer in the words of transactions 00 and 01. */
record Sales(
        LedgerSetup setup, LedgerNode node, Deals deals, StoredTrust trust, MoneyObserver observer, InputTime clock) {

    /** When the provider would begin for a lock that is not signed yet. */
    Beginning wouldBegin(MoneyLock draft) {
        if (draft.serveUntilSeconds() <= clock.seconds()) {
            // The consumer's clock is far behind. It would pay the fee for a lock that is declined.
            return Beginning.NEVER;
        }
        return beginning(
                node.serving().wouldServe(draft, Provider.unpaidMicros(setup.rules(), draft), clock.millis()), draft);
    }

    /** A running VM pauses only for {@link Beginning#NEVER}, so that is what any wait means once it has started. */
    Beginning begins(Hash lock) {
        Deals.Deal deal = deals.of(lock);
        if (deal == null) {
            return Beginning.NEVER;
        }
        Service service = node.serving()
                .serve(lock, deal.totalMicros() + Provider.unpaidMicros(setup.rules(), deal.lock()), clock.millis());
        if (service instanceof Service.LimitReached limit) {
            setup.observer().limitReached(lock, limit.missingWitnesses());
        }
        Beginning beginning = beginning(service, deal.lock());
        return deal.isServed() && beginning != Beginning.AT_ONCE ? Beginning.NEVER : beginning;
    }

    /** {@link #begins} has charged the limits already. */
    boolean bookRisk(Hash lock) {
        Deals.Deal deal = deals.of(lock);
        if (deal != null) {
            deals.serve(deal);
        }
        return deal != null;
    }

    /** The total up to which a lock is served without further receipts. */
    long lend(Hash lock, long wantedMicros) {
        Deals.Deal deal = deals.of(lock);
        return deal == null ? 0 : node.serving().lend(lock, deal.totalMicros(), wantedMicros, clock.millis());
    }

    /** Every VM may run a minute unpaid, so that minute is no credit. Returns the total up to which the credit stays spent. */
    long endCredit(Hash lock, long servedMicros) {
        Deals.Deal deal = deals.of(lock);
        long usedMicros = deal == null
                ? servedMicros
                : Math.max(0, servedMicros - Provider.unpaidMicros(setup.rules(), deal.lock()));
        node.serving().endCredit(lock, usedMicros);
        return usedMicros;
    }

    long aheadSeconds(PeerId consumer, long rateMicros) {
        return node.serving().aheadSeconds(consumer, rateMicros, clock.millis());
    }

    private Beginning beginning(Service service, MoneyLock lock) {
        if (service instanceof Service.Serve) {
            return Beginning.AT_ONCE;
        }
        if (service instanceof Service.Wait) {
            return Beginning.SOON;
        }
        if (service instanceof Service.Refuse refusal) {
            decline(refusal, lock.id()).ifPresent(reason -> observer.declined(lock.account(), reason));
            return Beginning.NEVER;
        }
        observer.declined(lock.account(), Decline.NO_TRUST_LEFT);
        return Beginning.LATER;
    }

    private Optional<Decline> decline(Service.Refuse refusal, Hash lock) {
        boolean hasLostItsSlot =
                node.archive().holds(lock) && !node.history().ledger().isOnChain(lock);
        return switch (refusal) {
            case UNKNOWN_LOCK -> Optional.of(Decline.NO_PREVIOUS_LOCK);
            case DOES_NOT_COUNT -> Optional.of(hasLostItsSlot ? Decline.CONFLICT : Decline.NO_MONEY);
            case SHORT_GRACE -> Optional.of(Decline.SHORT_GRACE);
            case EXCLUDED -> Optional.of(Decline.CONVICTED);
            case HAS_OUTCOME, ENDED -> Optional.empty();
        };
    }
}
