package io.omerta.protocol.peer.v3;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.math.BigDecimal;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/**
 * A payment, or a lock with its outcome and top-ups, as it stands now. What an open lock of the base had paid before is left out.
 *
 * @param timeMillis by its payer's clock
 * @param amountMicros of a lock, the most that it can pay
 * @param lease null for a payment
 * @param paidMicros what counts of it
 * @param firmMicros the part of that which is firm
 * @param waitingMicros what it will pay besides, once its payer has the money
 */
public record Transfer(
        Hash id,
        PeerId payer,
        PeerId payee,
        long timeMillis,
        long amountMicros,
        @Nullable Lease lease,
        State state,
        long paidMicros,
        long firmMicros,
        long waitingMicros) {
    public enum State {
        /** A rival has won its slot, and its payer has not repeated it. */
        DISPLACED,
        /** An earlier payment has the same id of its payer, so this one pays nothing. */
        DUPLICATE,
        /** Its payer lacks the money for it, or for a top-up. */
        WAITS,
        /** A lock that counts and has no outcome. */
        OPEN,
        COUNTS,
        FIRM
    }

    /**
     * What a lock adds.
     *
     * @param rateMicros the price of an hour
     * @param dueSeconds when its payer releases it, if the provider has not closed it
     * @param signedMicros the highest receipt that this node holds for an open lock
     */
    public record Lease(long rateMicros, long dueSeconds, long signedMicros) {}

    /** @param origin a payment or lock */
    static Transfer of(Fact.Entry origin, History history, Archive archive, Deals deals) {
        Ledger ledger = history.ledger();
        Hash id = origin.id();
        Statement statement = archive.statement(id);
        Base.OpenLock carried = history.terms().openLock(id);
        long before = carried == null ? 0 : carried.paidMicros();
        long paid = ledger.paidMicros(id) - before;
        long firm = Math.min(paid, history.firm().paidMicros(id) - before);
        long waiting = ledger.promisedMicros(id) - before - paid;
        boolean isFirm = history.firm().counts(id) && firm == paid;
        boolean isOpen = false;
        Lease lease = null;
        if (origin instanceof Fact.Lock lock) {
            Slot outcome = Slot.outcomeOf(lock);
            isOpen = ledger.counts(id) && history.slots().winner(outcome) == null;
            Deals.Deal deal = isOpen ? deals.of(id) : null;
            lease = new Lease(
                    statement.lock().rateMicros(),
                    lock.dueSeconds(),
                    deal == null ? 0 : Math.max(0, deal.totalMicros() - before));
            isFirm &= history.slots().decided(outcome) != null;
        }
        State state;
        if (ledger.isDuplicate(origin)) {
            state = State.DUPLICATE;
        } else if (!ledger.isOnChain(id)) {
            state = State.DISPLACED;
        } else if (!ledger.counts(id) || waiting > 0) {
            state = State.WAITS;
        } else if (isOpen) {
            state = State.OPEN;
        } else {
            state = isFirm ? State.FIRM : State.COUNTS;
        }
        return new Transfer(
                id,
                origin.account(),
                payeeOf(origin),
                statement.claimedMillis(),
                origin instanceof Fact.Lock lock
                        ? lock.amountMicros() - before
                        : ((Fact.Payment) origin).amountMicros(),
                lease,
                state,
                paid,
                firm,
                waiting);
    }

    /** @param origin a payment or lock */
    public static PeerId payeeOf(Fact.Entry origin) {
        return origin instanceof Fact.Lock lock ? lock.payee() : ((Fact.Payment) origin).payee();
    }

    /** With a consumer's receipts, which only its session holds until the VM stops. */
    Transfer signedAtLeast(long micros) {
        if (lease == null || state != State.OPEN || micros <= lease.signedMicros()) {
            return this;
        }
        Lease signed = new Lease(lease.rateMicros(), lease.dueSeconds(), Math.min(micros, amountMicros));
        return new Transfer(
                id, payer, payee, timeMillis, amountMicros, signed, state, paidMicros, firmMicros, waitingMicros);
    }

    /** Whether it is for a VM, and no gift. */
    public boolean isRental() {
        return lease != null && lease.rateMicros() > MoneyLock.GIFT_RATE;
    }

    /** What its receipts have come to while it is open. */
    public long signedMicros() {
        return lease == null ? 0 : lease.signedMicros();
    }

    /** All that it takes from its payer's balance, without the fee. */
    public long costMicros() {
        return state == State.OPEN ? amountMicros : paidMicros;
    }

    /** The least time that costs so much, since prices are rounded down; 0 for a gift. */
    public long secondsFor(long micros) {
        return lease == null || !isRental()
                ? 0
                : BigDecimal.valueOf(micros)
                        .multiply(BigDecimal.valueOf(MoneyTerms.HOUR))
                        .divide(BigDecimal.valueOf(lease.rateMicros()), 0, RoundingMode.CEILING)
                        .min(BigDecimal.valueOf(Integer.MAX_VALUE))
                        .longValue();
    }
}
