package io.omerta.protocol.money.risk;

import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.Decision;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.ledger.Held;
import io.omerta.protocol.money.ledger.JuryAnswers;
import io.omerta.protocol.money.ledger.LedgerView;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Puts a node's questions as a provider to its {@link ProviderPolicy}, and reports the refusals. */
public final class ProviderRisk {
    private final ProviderPolicy policy;
    private final LedgerView ledger;
    private final Trust trust;
    private final Trades trades;
    private final JuryAnswers answers;
    private final MoneyClock clock;
    private final List<RiskEvent> events;

    ProviderRisk(
            ProviderPolicy policy,
            LedgerView ledger,
            Trust trust,
            Trades trades,
            JuryAnswers answers,
            MoneyClock clock,
            List<RiskEvent> events) {
        this.policy = policy;
        this.ledger = ledger;
        this.trust = trust;
        this.trades = trades;
        this.answers = answers;
        this.clock = clock;
        this.events = events;
    }

    /** Once an hour: the allowance grows with the time online. */
    public void updateAllowance() {
        policy.updateAllowance(ledger.books().awakeSpans(), trust.settings().rateMicros(), clock.seconds());
    }

    /** Releases the risk of locks that the node can now rely on. */
    void review() {
        for (Hash lock : trust.limits().risked()) {
            policy.release(lock, ledger.books(), clock.seconds());
        }
    }

    /** Open locks in this node's favour that it can rely on only with the jury's answers. */
    public List<MoneyLock> awaitingJury() {
        List<MoneyLock> locks = new ArrayList<>();
        for (Hash id : trades.locks()) {
            Held held = ledger.held(id);
            if (held != null
                    && held.lock.provider().equals(ledger.self())
                    && clock.seconds() < held.lock.endSeconds()
                    && !held.isClosed()
                    && policy.needsAnswers(trades.view(held.lock))) {
                locks.add(held.lock);
            }
        }
        return locks;
    }

    public boolean relies(Hash lock) {
        return view(lock).filter(policy::relies).isPresent();
    }

    /** When the node would begin for a lock that is not signed yet. */
    public Beginning wouldBegin(MoneyLock draft) {
        Decision decision = policy.offer(draft, ledger.books(), answers.balances(draft.amountMicros()));
        // The ledger may have missed a lock or money. No answer can undo an earlier conflict.
        if (decision.isRefused() && decision.refusal() != Decline.EARLIER_CONFLICT) {
            events.add(new RiskEvent.AccountDoubted(draft.account()));
        }
        return report(draft, decision);
    }

    /** When the node begins for a lock; {@link Beginning#NEVER} also pauses a running VM. */
    public Beginning begins(Hash lock) {
        return view(lock).map(view -> report(view.lock(), policy.decide(view))).orElse(Beginning.NEVER);
    }

    /** The VM of a lock starts or resumes; false if the ledger lacks the lock. */
    public boolean risk(Hash id) {
        Optional<MoneyLock> lock = ledger.books().lock(id);
        lock.map(trades::view).ifPresent(policy::begin);
        return lock.isPresent();
    }

    /** The node has closed a lock, after service of this price. */
    public void served(Hash lock, long micros) {
        view(lock).ifPresent(view -> policy.served(view, micros));
    }

    private Optional<LockView> view(Hash lock) {
        return Optional.ofNullable(ledger.held(lock)).map(held -> trades.view(held.lock));
    }

    private Beginning report(MoneyLock lock, Decision decision) {
        Decline reason = decision.refusal();
        if (reason != null) {
            events.add(new RiskEvent.Declined(lock.account(), reason));
        }
        return decision.beginning();
    }
}
