package io.omerta.protocol.money.catchup;

import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Jury;
import io.omerta.protocol.money.journal.CatchUpEntry;
import io.omerta.protocol.money.ledger.Ledger;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Compares balances with the jury's. If the jury names the same last lock and another amount, the balance is corrected once the {@link
 * Difference} has lasted. If it names a lock that the ledger lacks, that lock is requested for {@link Openings}.
 */
final class BalanceReview {
    /** Questions without agreement after which an account rests, or an unknown one is dropped. */
    private static final int TRIES = 12;

    /** Questions in quick succession without a finding: the jurors may have to ask their own juries first. */
    private static final int QUICK_TRIES = 3;

    private static final long REST_SECONDS = MoneyTerms.HOUR / 2;
    private static final long BALANCE_MAX = 1L << 60;

    /**
     * The result of one question.
     *
     * @param lacked the locks to request from neighbours
     */
    record Result(boolean asksAgain, List<Hash> lacked) {}

    /**
     * What the ledger has yet to add to an account.
     *
     * @param pendingMicros what it is about to add by itself, and the jury may have added already
     * @param uncoveredMicros the part of it that the jury has added, and that waits here for the payer's correction
     * @param isAwaited whether a lock to the account waits outside the ledger, which may bring any amount
     */
    private record Income(long pendingMicros, long uncoveredMicros, boolean isAwaited) {}

    final OwnDeductions deductions = new OwnDeductions();

    private final Ledger ledger;
    private final DoubtedAccounts doubts;
    private final Openings openings;
    private final Freshness freshness;
    private final Disputes disputes;
    private final MoneyClock clock;
    private final PeerId self;
    private final Books books;
    private final LaggingJurors lagging;
    private final AncestorIncome ancestorIncome;

    BalanceReview(
            Ledger ledger,
            DoubtedAccounts doubts,
            Openings openings,
            Freshness freshness,
            Disputes disputes,
            LaggingJurors lagging,
            AncestorIncome ancestorIncome,
            MoneyClock clock) {
        this.ledger = ledger;
        this.doubts = doubts;
        this.openings = openings;
        this.freshness = freshness;
        this.disputes = disputes;
        this.clock = clock;
        this.self = ledger.self();
        this.books = ledger.books();
        this.lagging = lagging;
        this.ancestorIncome = ancestorIncome;
    }

    void receive(PeerId juror, PeerId account, Balance balance) {
        Doubt doubt = doubts.get(account);
        if (doubt == null) {
            return;
        }
        boolean isOutdated = Objects.equals(balance.last(), doubt.outdated);
        lagging.note(juror, account, balance.last(), isOutdated);
        if (!isOutdated) {
            doubt.answers.put(juror, balance);
        }
    }

    /** Acts on the answers, once all jurors have had time to give them. */
    Result decide(List<PeerId> accounts, Jury jury) {
        if (accounts.isEmpty()) {
            return new Result(false, List.of());
        }
        BalanceVote vote = new BalanceVote(
                jury,
                books.terms().grantsMicros().containsKey(self),
                ledger.absences().hasGap());
        Map<PeerId, Long> pending = books.pendingMicros();
        Map<PeerId, Long> uncovered = doubts.uncoveredPayMicros();
        Set<PeerId> awaited = ledger.waiting().providers();
        boolean asksAgain = false;
        List<Hash> lacked = new ArrayList<>();
        for (PeerId account : accounts) {
            Doubt doubt = doubts.get(account);
            if (doubt == null) {
                continue;
            }
            doubts.markCompared(account);
            doubt.tries++;
            doubt.lacked = null;
            Balance found = vote.finding(doubt.answers).orElse(null);
            // Once the node has taken a side in a double spend, no other last lock changes the account.
            boolean isAgreed = disputes.hasTakenSide(account);
            if (found != null && isComparable(account, found.last())) {
                Income income = new Income(
                        pending.getOrDefault(account, 0L),
                        uncovered.getOrDefault(account, 0L),
                        awaited.contains(account));
                isAgreed = compare(account, doubt, vote, found, income);
                doubt.isUnsettled = !isAgreed;
            } else if (found != null && !isAgreed && openings.needs(account, found.last())) {
                doubt.lacked = found.last();
                lacked.add(found.last());
            } else if (found != null
                    && books.isKnown(found.last())
                    && !books.own().counts(found.last())) {
                // That lock's hour is still running here. The balance after it has yet to be compared.
                doubt.isUnsettled = true;
            }
            openings.answered(account, found, doubt);
            if (found != null) {
                freshness.setAhead(account, !doubt.isUnsettled && openings.isFarBehind(account, found.last()));
            }
            if (found == null || !doubt.differs()) {
                addOverdueIncome(account, doubt);
            }
            asksAgain |= conclude(account, doubt, isAgreed);
        }
        // An opening includes all earlier income of its account, which admitted locks would pay a second time.
        if (!isIncomplete() && lacked.stream().allMatch(ledger.waiting()::connects)) {
            lacked.removeIf(ledger::admitChain);
        }
        return new Result(asksAgain, lacked);
    }

    /** If the supply has no room for it, the jury has given that money to somebody already. */
    private void addOverdueIncome(PeerId account, Doubt doubt) {
        if (!doubt.expected.isOverdue(clock.seconds())) {
            return;
        }
        if (doubt.expected.micros() <= books.unassignedMicros()) {
            correct(new CatchUpEntry.Corrected(clock.seconds(), account, doubt.expected.micros()));
        } else {
            ancestorIncome.apply(new CatchUpEntry.Expected(clock.seconds(), account, 0));
        }
    }

    /** Drops a doubt or lets it rest; true if the jury is to be asked again at once. */
    private boolean conclude(PeerId account, Doubt doubt, boolean isAgreed) {
        if (isAgreed) {
            freshness.agree(account);
        } else if (doubt.tries < TRIES) {
            return doubt.differs() || doubt.tries < QUICK_TRIES;
        }
        // A known account stays in doubt without a finding: the jury may only be offline for the night.
        boolean isDone = isAgreed || (doubts.isUnknown(account) && doubt.difference.micros() == 0);
        if (isDone && clock.seconds() >= doubt.watchedUntilSeconds) {
            doubts.remove(account);
        } else if (!doubt.differs() && !openings.areRecent()) {
            doubt.restsUntilSeconds = clock.seconds() + REST_SECONDS;
            doubt.tries = isAgreed ? 0 : doubt.tries;
        }
        return false;
    }

    private boolean isComparable(PeerId account, Hash last) {
        return last.equals(ledger.lastConfirmed(account)) || lacksOnlyMoney(account, last);
    }

    private boolean lacksOnlyMoney(PeerId account, Hash id) {
        return books.lock(id).filter(lock -> lock.account().equals(account)).isPresent()
                && books.isQuiet(id)
                && books.isUncontested(id)
                && !books.own().counts(id);
    }

    /**
     * Corrects a balance if that is due.
     *
     * @return whether the balance now agrees with the jury's
     */
    private boolean compare(PeerId account, Doubt doubt, BalanceVote vote, Balance found, Income income) {
        doubt.uncovered = lacksOnlyMoney(account, found.last()) ? found.last() : null;
        long ours = doubt.uncovered != null
                ? books.own().freeAfterMicros(found.last())
                : Math.max(0, books.own().freeMicros(account));
        long excess = Math.min(found.freeMicros(), BALANCE_MAX) - ours;
        if (excess > 0 && income.pendingMicros() > 0 && ExpiredRemainders.release(ledger, account, excess)) {
            return false;
        }
        // Money that a payee would get twice must leave it first, or the supply would bar its payer's correction for
        // good.
        long withUncovered = income.uncoveredMicros() - excess;
        long surplus = withUncovered <= ours ? withUncovered : -excess;
        long micros = surplus > 0
                ? deduction(account, doubt, -surplus)
                : addition(Math.max(0, excess - income.pendingMicros()));
        boolean mayBeLag = micros < 0 && hasNoSignOfError(account);
        if (mayBeLag && restsOnLaggingJurors(doubt, vote)) {
            micros = 0;
        }
        boolean mayCountTwice = micros > 0 && (income.isAwaited() || micros > books.unassignedMicros());
        long wait = Difference.waitSeconds(micros, isIncomplete() && !mayBeLag, doubt.isWatched(), mayCountTwice);
        if (doubt.difference.observe(micros, wait, clock.seconds())) {
            correct(new CatchUpEntry.Corrected(clock.seconds(), account, micros));
        }
        return doubt.difference.micros() == 0 && (excess <= 0 || micros == excess);
    }

    /** A node that has seen all spending of an account can only have missed income. What a jury has added, it may take back. */
    private long deduction(PeerId account, Doubt doubt, long micros) {
        boolean mayLackSpending = ledger.absences().hasGap() && isIncomplete() && !account.equals(self);
        if (!mayLackSpending && !doubt.isWatched()) {
            return 0;
        }
        // Disputed income is held already.
        return account.equals(self) ? Math.min(0, micros + disputes.micros()) : micros;
    }

    /** If so, a lower balance is more likely the jurors' delay than this ledger's error, with or without a grace period. */
    private boolean hasNoSignOfError(PeerId account) {
        return freshness.isCurrent(account) && !openings.areRecent() && books.unassignedMicros() >= 0;
    }

    private boolean restsOnLaggingJurors(Doubt doubt, BalanceVote vote) {
        lagging.check(doubt.answers.keySet());
        return !vote.finding(lagging.without(doubt.answers)).equals(vote.finding(doubt.answers));
    }

    /** A complete ledger never exceeds the money supply: after a double spend in a partition, each side has paid somebody else. */
    private long addition(long micros) {
        if (micros == 0 || isIncomplete() || (ledger.absences().hasGap() && doubts.lackLocks())) {
            return micros;
        }
        return micros > books.unassignedMicros() ? 0 : micros;
    }

    /** With a grace period, gossip usually brings all that a node has missed. */
    private boolean isIncomplete() {
        return openings.areRecent()
                || (books.terms().graceSecondsAt(clock.seconds()) == 0
                        && ledger.absences().wasOffline());
    }

    /** The amount may include a lock that the ledger confirms later, so the account is watched. */
    void correct(CatchUpEntry.Corrected entry) {
        ledger.correct(entry);
        if (entry.account().equals(self)) {
            deductions.note(entry);
        }
        doubts.watch(entry.account(), entry.seconds());
        Doubt doubt = doubts.get(entry.account());
        if (doubt != null) {
            doubt.expected.corrected(entry.micros(), entry.seconds());
        }
    }
}
