package io.omerta.protocol.money.risk;

import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.Decision;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.RiskAccount;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.LockChecks;
import io.omerta.protocol.money.journal.RiskEntry;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A provider's decisions about money: whom it serves, what it puts at risk, and when a payment adds trust (money-v2.md, "Trust"). Nodes
 * and simulators all call this class, and nothing else changes a provider's risk. The arithmetic is in {@link RiskAccount}.
 *
 * <p>A sale calls {@link #offer}, then {@link #decide} until it may {@link #begin}, {@code decide} again while the VM runs, and {@link
 * #served} when it closes the lock. {@link #release} and {@link #paid} can be called at any time, and act once the ledger allows it.
 */
public final class ProviderPolicy {
    /** A lock is confirmed after one hour, but a conflict that voids it at other nodes may take a second one to arrive. */
    public static final long TRUST_AFTER_SECONDS = 2L * MoneyTerms.HOUR;

    /** A node's ledger settles what is due only at its next input, which may take this long. */
    private static final long LEDGER_LAG_SECONDS = 60;

    /** By now others have confirmed a lock if they ever will, and there is time to ask them twice before it is two hours old. */
    private static final long ASK_AFTER_SECONDS = 95 * 60;

    private final Belief trust;
    private final RiskAccount account;

    /** @param changes is told of each change after it is made; a node journals it */
    public ProviderPolicy(Belief trust, Consumer<RiskEntry> changes) {
        this.trust = trust;
        this.account = new RiskAccount(trust, new RiskEntries(changes));
    }

    /** Sets the allowance from the provider's price and its {@link Books#awakeSpans times online}. */
    public void updateAllowance(List<long[]> onlineSpans, long rateMicros, long nowSeconds) {
        account.updateAllowance(onlineSpans, rateMicros, nowSeconds);
    }

    // ---- Whether to serve

    /** Decides about a lock that a consumer has not signed yet. Changes nothing. */
    public Decision offer(MoneyLock draft, Books books, Settled settled) {
        Beginning beginning = LockChecks.beginningOfNew(draft, books, settled, trust);
        if (beginning == Beginning.NEVER) {
            return Decision.refuse(
                    LockChecks.refusalOfNew(draft, books, settled, trust).orElseThrow());
        }
        return books.followsRivals(draft)
                ? Decision.refuse(Decline.EARLIER_CONFLICT)
                : new Decision(beginning, false, null);
    }

    /** Decides whether to begin or to continue. For a lock that is being served, it also books the risk of continuing. */
    public Decision decide(LockView view) {
        MoneyLock lock = view.lock();
        Books books = view.books();
        Settled settled = view.settled();
        boolean isRelied = relies(view, settled);
        Beginning beginning = LockChecks.beginning(lock.id(), books, settled, isRelied, trust);
        if (beginning == Beginning.NEVER) {
            return Decision.refuse(
                    LockChecks.refusal(lock, books, settled, isRelied, trust).orElse(Decline.NOT_STARTED));
        }
        // No conviction is stored for a stranger, but its conflict is in the ledger.
        if (books.followsRivals(lock)) {
            return Decision.refuse(Decline.EARLIER_CONFLICT);
        }
        if (!isRelied && !coverHoursSoFar(view, settled)) {
            return Decision.refuse(Decline.NO_TRUST_LEFT);
        }
        // A node that was offline has little firm money, and depends on its jury anyway.
        if (isRelied
                && trust.risksLess(lock.id(), lock.amountMicros())
                && !books.firm().counts(lock.id())
                && !view.wasOffline()) {
            riskWithJurors(view);
        }
        return new Decision(beginning, isRelied, null);
    }

    /** How long until {@link #decide} may need another hour at risk, for a lock of some age. */
    public static long untilNextHourSeconds(long ageSeconds) {
        long settledAge = ageSeconds - LEDGER_LAG_SECONDS - 1;
        return (Math.max(0, settledAge) / MoneyTerms.HOUR + 1) * MoneyTerms.HOUR - settledAge;
    }

    /** Whether only the jury's answers can still let the provider rely on a lock. */
    public boolean needsAnswers(LockView view) {
        return isTimeToAsk(view) && !relies(view);
    }

    /** Before this, a provider that has missed nothing decides by its own ledger. */
    public static boolean isTimeToAsk(LockView view) {
        return view.nowSeconds() > view.receivedSeconds() + 2L * MoneyTerms.HOUR
                || (view.ageSeconds() > ASK_AFTER_SECONDS && !isMoneyFirm(view));
    }

    /** Whether the lock will be paid whatever its consumer does, by the provider's ledger or on the jury's word. */
    public boolean relies(LockView view) {
        return relies(view, view.settled());
    }

    private boolean relies(LockView view, Settled settled) {
        Hash id = view.lock().id();
        Map<PeerId, Boolean> votes = view.votes();
        return view.books()
                .relies(
                        id,
                        settled,
                        votes,
                        juror -> trust.answerMicros(id, juror, votes.getOrDefault(juror, false), view.nowSeconds()));
    }

    private static boolean isMoneyFirm(LockView view) {
        return view.books().firm().freeAfterMicros(view.lock().id()) >= 0;
    }

    // ---- What is at risk

    /** The VM starts or resumes. An hour is at risk, or the whole lock with the jurors on whose word the provider relies. */
    public void begin(LockView view) {
        Hash id = view.lock().id();
        Books books = view.books();
        if ((trust.riskOf(id).isPresent() && !books.hasRival(id)) || books.reliesAlone(id)) {
            return;
        }
        if (relies(view)) {
            riskWithJurors(view);
        } else {
            MoneyLock lock = view.lock();
            account.risk(
                    lock,
                    RiskAccount.firstHourMicros(lock),
                    books.vouching(lock),
                    view.earnedMicros() > 0,
                    view.nowSeconds());
        }
    }

    /** False if trust and allowance no longer cover a lock that is overdue to be confirmed or firm. */
    private boolean coverHoursSoFar(LockView view, Settled settled) {
        MoneyLock lock = view.lock();
        long micros = LockChecks.riskMicros(lock, view.books(), settled, view.ageSeconds() - LEDGER_LAG_SECONDS);
        return micros <= RiskAccount.firstHourMicros(lock)
                || account.cover(lock, micros, view.books().vouching(lock), view.earnedMicros() > 0, view.nowSeconds());
    }

    private void riskWithJurors(LockView view) {
        List<PeerId> confirming = view.votes().entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .toList();
        account.riskWith(view.lock(), confirming, view.nowSeconds());
    }

    /** The lock is closed. The risk falls to what was served, or rises to it if a conflict can still void the lock. */
    public void served(LockView view, long servedMicros) {
        Hash id = view.lock().id();
        if (trust.riskOf(id).isEmpty()) {
            return;
        }
        Books books = view.books();
        boolean isSafe = (books.firm().counts(id) && !books.hasRival(id)) || relies(view);
        account.served(id, servedMicros, isSafe, view.nowSeconds());
    }

    /** Ends the risk of a lock if the provider's own ledger lets it rely on the lock. */
    public void release(Hash lock, Books books, long nowSeconds) {
        if (account.risksService(lock) && books.reliesAlone(lock)) {
            account.release(lock, nowSeconds);
        }
    }

    // ---- Whom to trust

    /** Adds what a lock has newly paid to the trust in its consumer, and returns that amount. */
    public long paid(LockView view) {
        MoneyLock lock = view.lock();
        Settled own = view.books().own();
        long micros = own.counts(lock.id()) ? own.paidMicros(lock.id()) - view.earnedMicros() : 0;
        if (micros <= 0 || view.ageSeconds() < TRUST_AFTER_SECONDS || !isConfirmedByOthers(view)) {
            return 0;
        }
        account.paid(lock, micros, view.nowSeconds());
        return micros;
    }

    /** Money that only this provider confirms is worth nothing, and adds no trust. */
    public boolean isConfirmedByOthers(LockView view) {
        return isMoneyFirm(view)
                || view.books()
                        .earnsBelief(
                                view.lock().id(),
                                view.votes(),
                                juror -> trust.believedMicros(juror, view.nowSeconds()));
    }

    /** A new claim on anybody's lock has arrived. It adds trust only in a control without {@link MoneyRule#OWN_TRADES}. */
    public void claimSeen(MoneyLock lock, MoneyTerms terms, long nowSeconds) {
        if (!terms.has(MoneyRule.OWN_TRADES)) {
            trust.deal(lock.account(), lock.amountMicros(), nowSeconds);
        }
    }

    /** Who has signed two conflicting locks: the account, and those witnesses of one lock that are also among those of the others. */
    public static List<PeerId> doubleSigners(PeerId account, Collection<PeerId> witnesses, Stream<PeerId> ofOthers) {
        return Stream.concat(Stream.of(account), ofOthers.filter(witnesses::contains))
                .toList();
    }

    /** A peer has signed conflicting statements, and loses all trust. Strangers are not recorded, since identities cost nothing. */
    public void convict(PeerId peer, long nowSeconds) {
        account.convict(peer, nowSeconds);
    }

    // ---- Changes

    /** Makes a change without reporting it, as when it is read from the journal. */
    void apply(RiskEntry change) {
        if (change instanceof RiskEntry.AtRisk whole) {
            account.restoreWhole(whole.lock(), whole.risk());
        } else if (change instanceof RiskEntry.Reduced reduced) {
            trust.settle(reduced.lock(), reduced.micros());
        } else if (change instanceof RiskEntry.Traded trade) {
            account.restoreTrade(trade.lock(), trade.peer(), trade.micros(), trade.seconds());
        } else if (change instanceof RiskEntry.Excluded excluded) {
            trust.exclude(excluded.peer());
        } else if (change instanceof RiskEntry.Lost lost) {
            trust.lose(lost.consumer(), lost.micros(), lost.seconds());
        }
    }

    /** @param hasEarned whether the lock has already added trust, so that its risk ends without a loss */
    void apply(RiskEntry.Risked risk, boolean hasEarned) {
        account.restoreRisk(risk.lock(), risk.micros(), risk.consumer(), risk.witnesses(), hasEarned, risk.seconds());
    }
}
