package io.omerta.protocol.money.catchup;

import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.journal.CatchUpEntry;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.ledger.Held;
import io.omerta.protocol.money.ledger.Ledger;
import io.omerta.protocol.wire.PeerId;
import java.util.List;

/**
 * Notes what ancestors pay and return after their account was opened. They are outside the ledger, so only a correction moves that
 * money. The jury cannot find one if most jurors hold the lock as an ancestor too; {@link BalanceReview} then adds what is noted here.
 */
public final class AncestorIncome {
    /** How long gossip may take to bring a claim that the jury's balance already includes. */
    private static final long GOSSIP_SECONDS = MoneyTerms.HOUR / 2;

    /** What a ledger makes of some claims. A claim above a closing leaves the payment to the jury. */
    private record Split(long paidMicros, long returnedMicros) {
        static Split of(MoneyLock lock, List<Held.Shown> claims, boolean isPastDeadline) {
            long most = claims.stream().mapToLong(Held.Shown::worthMicros).max().orElse(0);
            boolean isDisputed = claims.stream().anyMatch(claim -> claim.isLast() && claim.worthMicros() < most);
            boolean isClosed = !isDisputed && claims.stream().anyMatch(Held.Shown::isLast);
            return new Split(isDisputed ? 0 : most, isClosed || isPastDeadline ? lock.amountMicros() - most : 0);
        }
    }

    /** All deadlines up to this time have been noted. */
    private long notedSeconds;

    private final Ledger ledger;
    private final DoubtedAccounts doubts;
    private final Journal journal;
    private final MoneyClock clock;

    AncestorIncome(Ledger ledger, DoubtedAccounts doubts, Journal journal, MoneyClock clock) {
        this.ledger = ledger;
        this.doubts = doubts;
        this.journal = journal;
        this.clock = clock;
    }

    /** An ancestor has a new claim, with this index. Those that arrive with their lock are older than the jury's balances. */
    public void claimed(Held held, int index) {
        MoneyLock lock = held.lock;
        long now = clock.seconds();
        boolean isPastDeadline = lock.deadlineSeconds() <= notedSeconds;
        Split before = Split.of(lock, held.claims().subList(0, index), isPastDeadline);
        Split after = Split.of(lock, held.claims().subList(0, index + 1), isPastDeadline);
        boolean isNew = now - held.receivedSeconds >= GOSSIP_SECONDS;
        boolean isInTime = now + MoneyTerms.HOUR <= lock.deadlineSeconds();
        long paid = after.paidMicros - before.paidMicros;
        long returned = after.returnedMicros - before.returnedMicros;
        note(lock, lock.provider(), isNew && isInTime ? paid : Math.min(0, paid), now - GOSSIP_SECONDS);
        note(lock, lock.account(), isNew ? returned : Math.min(0, returned), now - GOSSIP_SECONDS);
    }

    /**
     * At each tick online, before any correction: notes the remainders of ancestors whose deadline has passed. Once a lock is no longer
     * gossiped, a node that has just returned cannot learn of its claims, and would return what the provider has earned.
     */
    void tick() {
        for (Held held : ledger.takeEndedAncestors()) {
            MoneyLock lock = held.lock;
            if (lock.deadlineSeconds() > notedSeconds && clock.seconds() <= held.gossipedUntilSeconds()) {
                Split before = Split.of(lock, held.claims(), false);
                Split after = Split.of(lock, held.claims(), true);
                note(lock, lock.account(), after.returnedMicros - before.returnedMicros, lock.deadlineSeconds());
            }
        }
        notedSeconds = clock.seconds();
    }

    /** At the end of a replay. */
    public void restarted(long lastOnlineSeconds) {
        notedSeconds = lastOnlineSeconds;
    }

    /** @param earliestSeconds from when jurors may have reported it */
    private void note(MoneyLock lock, PeerId party, long micros, long earliestSeconds) {
        Doubt doubt = doubts.get(party);
        if (micros > 0 && doubt != null && doubt.expected.mayInclude(earliestSeconds)) {
            return;
        }
        long before = doubt == null ? 0 : doubt.expected.micros();
        long after = Math.max(0, Math.min(MoneyTerms.AMOUNT_MAX, before + micros));
        // An opening also puts the losing side of a double spend out of the ledger, which moves no money.
        if (after != before && ledger.precedesOpening(lock.account(), lock.id())) {
            apply(new CatchUpEntry.Expected(clock.seconds(), party, after));
        }
    }

    void apply(CatchUpEntry.Expected entry) {
        journal.append(entry);
        doubts.watch(entry.account(), entry.seconds());
        Doubt doubt = doubts.get(entry.account());
        if (doubt != null) {
            doubt.expected.set(entry.micros(), entry.seconds());
        }
    }
}
