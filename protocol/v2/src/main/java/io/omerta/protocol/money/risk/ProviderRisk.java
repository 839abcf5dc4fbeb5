package io.omerta.protocol.money.risk;

import io.omerta.protocol.money.Allowance;
import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.Books;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.journal.RiskEntry;
import io.omerta.protocol.money.ledger.Held;
import io.omerta.protocol.money.ledger.JuryAnswers;
import io.omerta.protocol.money.ledger.LedgerView;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** When a node serves a lock, and what it puts at risk for it. */
public final class ProviderRisk {
    /** Books settle what is due at their next input. */
    private static final long SETTLED_SECONDS = 60;

    /** After so long a lock counts with others if it ever does, and there is time to ask them twice before it is two hours old. */
    private static final long ASKS_SECONDS = 95 * 60;

    private final LedgerView ledger;
    private final Trades trades;
    private final JuryAnswers answers;
    private final Journal journal;
    private final MoneyClock clock;
    private final List<RiskEvent> events;
    private final PeerId self;
    private final Books books;
    private final Belief belief;
    private final long rateMicros;

    ProviderRisk(
            LedgerView ledger,
            Trust trust,
            Trades trades,
            JuryAnswers answers,
            Journal journal,
            MoneyClock clock,
            List<RiskEvent> events) {
        this.ledger = ledger;
        this.trades = trades;
        this.answers = answers;
        this.journal = journal;
        this.clock = clock;
        this.events = events;
        this.self = ledger.self();
        this.books = ledger.books();
        this.belief = trust.limits();
        this.rateMicros = trust.settings().rateMicros();
    }

    /** Once an hour: the allowance grows with the time online. */
    public void updateAllowance() {
        belief.allow(Allowance.ofServingMicros(books.awakeSpans(), rateMicros, clock.seconds()));
    }

    /** Releases the risk of locks that the node can now rely on. */
    void review() {
        for (Hash lock : belief.risked()) {
            if (books.reliesAlone(lock) && !isPaidAhead(lock)) {
                settle(lock, 0);
            }
        }
    }

    private boolean isPaidAhead(Hash lock) {
        return belief.riskOf(lock).filter(Belief.Risk::isPaid).isPresent();
    }

    public boolean relies(Hash lock) {
        return relies(lock, mine(lock));
    }

    private boolean relies(Hash lock, Settled mine) {
        Map<PeerId, Boolean> said = answers.votes(lock);
        return books.relies(
                lock,
                mine,
                said,
                name -> belief.answerMicros(lock, name, said.getOrDefault(name, false), clock.seconds()));
    }

    /** Open locks for this peer that only others can make it rely on: they are contested, or the money behind them is not firm. */
    public List<MoneyLock> awaitingJury() {
        List<MoneyLock> locks = new ArrayList<>();
        long now = clock.seconds();
        for (Hash id : trades.locks()) {
            Held held = ledger.held(id);
            if (held != null
                    && held.lock.provider().equals(self)
                    && now < held.lock.endSeconds()
                    && needsOthers(held)
                    && !held.isClosed()
                    && !relies(id)) {
                locks.add(held.lock);
            }
        }
        return locks;
    }

    /** Where the money is not firm, it asks so early that the answers are there when the lock has had its two hours. */
    private boolean needsOthers(Held held) {
        return clock.seconds() > held.receivedSeconds + 2L * MoneyTerms.HOUR
                || ageSeconds(held) > ASKS_SECONDS && books.firm().freeAfterMicros(held.lock.id()) < 0;
    }

    private Settled mine(Hash lock) {
        return answers.balances(books.lock(lock).map(MoneyLock::amountMicros).orElse(0L));
    }

    public Beginning begins(Hash lock) {
        Settled mine = mine(lock);
        boolean relied = relies(lock, mine);
        Beginning beginning = Beginning.of(lock, books, mine, relied, belief);
        Held held = ledger.held(lock);
        if (held == null) {
            return beginning;
        }
        if (beginning == Beginning.NEVER) {
            return decline(
                    held.lock,
                    Decline.of(held.lock, books, mine, relied, belief).orElse(Decline.NOT_STARTED));
        }
        if (books.followsRivals(held.lock)) {
            return decline(held.lock, Decline.EARLIER_CONFLICT); // a liar is excluded only if it was believed
        }
        if (!relied) {
            return mayGoOn(held, mine) ? beginning : decline(held.lock, Decline.NO_TRUST_LEFT);
        }
        // Who has slept has little money that is firm, and depends on those whom it asks anyway.
        if (belief.risksLess(lock, held.lock.amountMicros())
                && !books.firm().counts(lock)
                && !ledger.absences().wasOffline()) {
            riskWithVoices(held.lock);
        }
        return beginning;
    }

    /** A provider that cannot rely on a lock stops when neither belief nor its allowance covers what is at risk by now. */
    private boolean mayGoOn(Held held, Settled mine) {
        MoneyLock lock = held.lock;
        long micros = Beginning.riskMicros(lock, books, mine, ageSeconds(held) - SETTLED_SECONDS);
        if (micros <= Beginning.riskMicros(lock) || !belief.risksLess(lock.id(), micros)) {
            return true;
        }
        if (!belief.canRisk(lock.id(), micros, lock.account(), books.vouching(lock), clock.seconds())) {
            return false;
        }
        book(lock, micros);
        return true;
    }

    private long ageSeconds(Held held) {
        return clock.seconds() - Math.max(held.receivedSeconds, held.lock.startSeconds());
    }

    public Beginning wouldBegin(MoneyLock next) {
        Settled mine = answers.balances(next.amountMicros());
        Optional<Decline> reason = Decline.ofNew(next, books, mine, belief);
        if (reason.isPresent()) {
            events.add(new RiskEvent.AccountDoubted(next.account()));
            return decline(next, reason.get());
        }
        return books.followsRivals(next)
                ? decline(next, Decline.EARLIER_CONFLICT)
                : Beginning.ofNew(next, books, mine, belief);
    }

    private Beginning decline(MoneyLock lock, Decline reason) {
        events.add(new RiskEvent.Declined(lock.account(), reason));
        return Beginning.NEVER;
    }

    /**
     * Puts an hour of a lock at risk, unless it can be relied on; the same however often it is asked. If it has a rival and counts by
     * the word of others, they carry all of it from then on.
     */
    public boolean risk(Hash id) {
        Optional<MoneyLock> known = books.lock(id);
        if (known.isEmpty()) {
            return false;
        }
        boolean isContested = books.hasRival(id);
        if (belief.riskOf(id).isPresent() && !isContested || books.reliesAlone(id)) {
            return true;
        }
        MoneyLock lock = known.get();
        if (relies(id)) {
            riskWithVoices(lock);
        } else {
            book(lock, Beginning.riskMicros(lock));
        }
        return true;
    }

    /** The money behind a lock counts by the word of others: they carry all of it. */
    private void riskWithVoices(MoneyLock lock) {
        List<PeerId> voices = new ArrayList<>();
        answers.votes(lock.id()).forEach((name, isCounted) -> {
            if (isCounted) {
                voices.add(name);
            }
        });

        belief.riskWith(lock.id(), lock.amountMicros(), voices, clock.seconds());
        belief.riskOf(lock.id()).ifPresent(risk -> journal.append(new RiskEntry.AtRisk(lock.id(), risk)));
    }

    /** What was served is at risk in place of what was expected: also if it is more, as long as it may be voided. */
    public void served(Hash lock, long micros) {
        boolean isSafe = books.firm().counts(lock) && !books.hasRival(lock) || relies(lock);
        if (!isSafe && belief.raise(lock, micros)) {
            belief.riskOf(lock).ifPresent(risk -> journal.append(new RiskEntry.AtRisk(lock, risk)));
        } else {
            settle(lock, micros);
        }
    }

    /** Gives back what is at risk because of a lock, but for what was served and not paid. */
    private void settle(Hash lock, long unpaidMicros) {
        long most = belief.riskOf(lock)
                .map(risk -> Math.max(risk.knownMicros(), risk.strangersMicros()))
                .orElse(0L);
        if (most > unpaidMicros) {
            journal.append(new RiskEntry.Reduced(clock.seconds(), lock, unpaidMicros));
            belief.settle(lock, unpaidMicros);
        }
    }

    /** Puts an amount at risk for a lock, in place of an earlier one. */
    private void book(MoneyLock lock, long micros) {
        RiskEntry.Risked entry =
                new RiskEntry.Risked(clock.seconds(), lock.id(), micros, lock.account(), books.vouching(lock));
        journal.append(entry);
        apply(entry);
    }

    void apply(RiskEntry.Risked entry) {
        belief.risk(entry.lock(), entry.micros(), entry.consumer(), entry.witnesses(), entry.seconds());
        if (trades.creditedMicros(entry.lock()) > 0) {
            belief.earned(entry.lock(), entry.seconds());
        }
    }
}
