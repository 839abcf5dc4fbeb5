package io.omerta.protocol.money.catchup;

import io.omerta.protocol.crypto.RecentlyUsed;
import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.ledger.Ledger;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Jurors that name a last lock which this ledger has left behind. They lack the payments after it, so their lower balances prove nothing.
 * They may not know it themselves, as after a partition that they spent online with a neighbour.
 */
final class LaggingJurors {
    /** A juror that has not caught up by then disagrees. Otherwise a lock that is confirmed only here would block deductions for good. */
    private static final long PATIENCE_SECONDS = 7L * MoneyTerms.DAY;

    private static final int JURORS_MAX = 64;

    /** @param needsOpening whether the juror is so far behind that it has to open the account */
    private record Lag(PeerId account, long sinceSeconds, boolean needsOpening) {}

    private final Map<PeerId, Lag> lags = new RecentlyUsed<>(JURORS_MAX);

    /** Until then a juror that has opened an account may still lack what that account has paid. */
    private final Map<PeerId, Long> incompleteUntilSeconds = new RecentlyUsed<>(JURORS_MAX);

    /** When each juror last caused a comparison of all accounts. */
    private final Map<PeerId, Long> checkedSeconds = new RecentlyUsed<>(JURORS_MAX);

    private final Ledger ledger;
    private final DoubtedAccounts doubts;
    private final MoneyClock clock;

    LaggingJurors(Ledger ledger, DoubtedAccounts doubts, MoneyClock clock) {
        this.ledger = ledger;
        this.doubts = doubts;
        this.clock = clock;
    }

    /** A juror has named the last lock of an account. */
    void note(PeerId juror, PeerId account, Hash last, boolean isOutdated) {
        Lag known = lags.get(juror);
        if (isOutdated || isSuperseded(account, last)) {
            if (known == null) {
                lags.put(
                        juror, new Lag(account, clock.seconds(), !ledger.books().isKnown(last)));
            }
        } else if (known != null && known.account().equals(account)) {
            lags.remove(juror);
            if (known.needsOpening()) {
                incompleteUntilSeconds.put(juror, clock.seconds() + Openings.RECENT_SECONDS);
            }
            checkedSeconds.remove(juror); // it may still lag on another account
        }
    }

    private boolean isSuperseded(PeerId account, Hash last) {
        return !last.equals(ledger.lastConfirmed(account))
                && (ledger.books().own().counts(last)
                        || ledger.precedesOpening(account, last)
                        || last.equals(ledger.reader().beginning(account)));
    }

    /** Queues the accounts that show whether these jurors lag: the one on which each did, or all of them once a day. */
    void check(Set<PeerId> jurors) {
        boolean isAnyUnchecked = false;
        for (PeerId juror : jurors) {
            Lag lag = lags.get(juror);
            Long checked = checkedSeconds.get(juror);
            if (lag != null) {
                doubts.add(lag.account());
            } else if (checked == null || clock.seconds() - checked > MoneyTerms.DAY) {
                checkedSeconds.put(juror, clock.seconds());
                isAnyUnchecked = true;
            }
        }
        if (isAnyUnchecked) {
            doubts.addAll();
        }
    }

    /** The answers of the other jurors. */
    Map<PeerId, Balance> without(Map<PeerId, Balance> answers) {
        Map<PeerId, Balance> current = new LinkedHashMap<>(answers);
        current.keySet().removeIf(this::isLagging);
        return current;
    }

    private boolean isLagging(PeerId juror) {
        Lag lag = lags.get(juror);
        return (lag != null && clock.seconds() - lag.sinceSeconds() < PATIENCE_SECONDS)
                || clock.seconds() < incompleteUntilSeconds.getOrDefault(juror, 0L);
    }
}
