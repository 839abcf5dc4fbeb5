package io.omerta.protocol.money.catchup;

import io.omerta.protocol.crypto.RecentlyUsed;
import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.journal.CatchUpEntry.Lag;
import io.omerta.protocol.money.journal.CatchUpEntry.Lagging;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.ledger.Ledger;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Jurors that name a last lock which this ledger has left behind. They lack the payments after it, so their lower balances prove nothing.
 * They may not know it themselves, as after a partition that they spent online with a neighbour.
 */
final class LaggingJurors {
    /** A juror that has not caught up by then disagrees. Otherwise a lock that is confirmed only here would block deductions for good. */
    private static final long PATIENCE_SECONDS = 7L * MoneyTerms.DAY;

    private static final int JURORS_MAX = 64;

    private static final int LAGS_MAX = 4_096;

    private record Subject(PeerId juror, PeerId account) {}

    /** The latest change of each lag, oldest first. Journalled, or each restart would renew the patience. */
    private final Map<Subject, Lagging> lags = new LinkedHashMap<>();

    /** When each juror last caused a comparison of all accounts. */
    private final Map<PeerId, Long> checkedSeconds = new RecentlyUsed<>(JURORS_MAX);

    private final Ledger ledger;
    private final DoubtedAccounts doubts;
    private final Journal journal;
    private final MoneyClock clock;

    LaggingJurors(Ledger ledger, DoubtedAccounts doubts, Journal journal, MoneyClock clock) {
        this.ledger = ledger;
        this.doubts = doubts;
        this.journal = journal;
        this.clock = clock;
    }

    /** A juror has named the last lock of an account. */
    void note(PeerId juror, PeerId account, Hash last, boolean isOutdated) {
        Lagging known = lags.get(new Subject(juror, account));
        boolean wasBehind = known != null && known.lag() != Lag.REOPENED;
        if (isOutdated || isSuperseded(account, last)) {
            if (!wasBehind) {
                record(juror, account, ledger.books().isKnown(last) ? Lag.BEHIND : Lag.FAR_BEHIND);
            }
        } else if (known != null && (wasBehind || !isInForce(known))) {
            record(juror, account, known.lag() == Lag.FAR_BEHIND ? Lag.REOPENED : Lag.NONE);
        }
    }

    private boolean isSuperseded(PeerId account, Hash last) {
        return !last.equals(ledger.lastConfirmed(account))
                && (ledger.books().own().counts(last)
                        || ledger.precedesOpening(account, last)
                        || last.equals(ledger.reader().beginning(account)));
    }

    /** Queues the accounts that show whether these jurors lag: those on which they did, and all of them once a day. */
    void check(Set<PeerId> jurors) {
        inForce()
                .filter(lag -> jurors.contains(lag.juror()))
                .map(Lagging::account)
                .forEach(doubts::add);
        boolean isAnyUnchecked = false;
        for (PeerId juror : jurors) {
            Long checked = checkedSeconds.get(juror);
            if (checked == null || clock.seconds() - checked > MoneyTerms.DAY) {
                checkedSeconds.put(juror, clock.seconds());
                isAnyUnchecked = true;
            }
        }
        if (isAnyUnchecked) {
            doubts.addAll();
        }
    }

    /** The answers of the jurors that do not lag. */
    Map<PeerId, Balance> without(Map<PeerId, Balance> answers) {
        Map<PeerId, Balance> current = new LinkedHashMap<>(answers);
        inForce().map(Lagging::juror).forEach(current::remove);
        return current;
    }

    private Stream<Lagging> inForce() {
        return lags.values().stream().filter(this::isInForce);
    }

    private boolean isInForce(Lagging entry) {
        return clock.seconds() - entry.seconds()
                < (entry.lag() == Lag.REOPENED ? Openings.RECENT_SECONDS : PATIENCE_SECONDS);
    }

    private void record(PeerId juror, PeerId account, Lag lag) {
        Lagging entry = new Lagging(clock.seconds(), juror, account, lag);
        journal.append(entry);
        apply(entry);
    }

    void apply(Lagging entry) {
        Subject subject = new Subject(entry.juror(), entry.account());
        lags.remove(subject);
        if (entry.lag() != Lag.NONE) {
            lags.put(subject, entry);
        }
        if (lags.size() > LAGS_MAX) {
            lags.remove(lags.keySet().iterator().next());
        }
    }

    void checkpoint(Checkpoint out) {
        lags.values().forEach(out::add);
    }
}
