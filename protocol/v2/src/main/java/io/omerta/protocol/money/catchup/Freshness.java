package io.omerta.protocol.money.catchup;

import io.omerta.protocol.money.Grace;
import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.journal.CatchUpEntry;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.ledger.Absences;
import io.omerta.protocol.money.ledger.LedgerView;
import io.omerta.protocol.money.ledger.RestoreGuard;
import io.omerta.protocol.money.risk.Risk;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Which accounts a node knows to be up to date. After an absence beyond the grace period its ledger is stale, and as a juror it would
 * set true ledgers back. It then reports no balance until its own jury has agreed with it.
 */
final class Freshness {
    /** If no jury agrees for so long, everybody may have been away, and somebody has to answer first. */
    private static final long PATIENCE_SECONDS = 7L * MoneyTerms.DAY;

    /** Until the last claims and deposits of the locks that it has missed have run out. */
    private static final long REPAIR_SECONDS = (MoneyTerms.STAMP_DAYS + 2L) * MoneyTerms.DAY;

    private static final int SILENT_TICKS = 30;

    /** Accounts of the ledger on which the jury has agreed since the last absence of over a day. A restart keeps them. */
    private final Set<PeerId> agreed = new LinkedHashSet<>();

    /** Accounts on which the jury is behind for good. It can agree only once this node reports them. Found anew after a restart. */
    private final Set<PeerId> ahead = new LinkedHashSet<>();

    private boolean isFirstSpan = true;
    private boolean hasReports;

    /** For each known peer, its ticks in a row as a neighbour since the last reported balance. A full count is kept. */
    private final Map<PeerId, Integer> silentTicks = new LinkedHashMap<>();

    private long staleUntilSeconds;

    /** When the node last returned from such an absence; 0 if it never did. */
    private long returnedSeconds;

    private final RestoreGuard restore;
    private final Risk risk;
    private final Journal journal;
    private final MoneyClock clock;
    private final PeerId self;
    private final Books books;
    private final Absences absences;

    Freshness(LedgerView ledger, RestoreGuard restore, Risk risk, Journal journal, MoneyClock clock) {
        this.restore = restore;
        this.risk = risk;
        this.journal = journal;
        this.clock = clock;
        this.self = ledger.self();
        this.books = ledger.books();
        this.absences = ledger.absences();
    }

    /** The node is online after an absence. */
    void cameOnline(long absentSeconds) {
        hasReports = false;
        long seconds = clock.seconds();
        if (absentSeconds > MoneyTerms.DAY) {
            agreed.clear();
            ahead.clear();
            silentTicks.clear();
        }
        boolean isFounding = isFirstSpan && isFounder() && !wasRestored();
        long grace = Grace.leastSeconds(books.terms(), seconds);
        if (absentSeconds > grace + MoneyTerms.DAY && !isFounding && !journal.isReplaying()) {
            returnedSeconds = seconds;
            // Without a grace period every weekend would silence all jurors, so only the first return after a restore
            // does.
            boolean waits = grace > 0 || seconds - absentSeconds <= restore.restoredSeconds();
            record(waits ? seconds + PATIENCE_SECONDS * (wasRestored() ? 4 : 1) : staleUntilSeconds);
        }
        isFirstSpan = false;
    }

    /** A restored ledger may lack any amount of history, so its node is the last to answer. */
    private boolean wasRestored() {
        return restore.wasRestored();
    }

    /** A juror has reported a balance. */
    void reported() {
        silentTicks.clear();
        hasReports = true;
    }

    boolean hasReports() {
        return hasReports;
    }

    /** If each known peer has been there for half an hour and none has reported a balance, nobody knows more. */
    void tick() {
        boolean waits = clock.seconds() < staleUntilSeconds && agreed.isEmpty() && !wasRestored();
        if (!waits) {
            silentTicks.clear();
            return;
        }
        boolean areAllSilent = risk.online().isOnline();
        for (PeerId peer : risk.known().jurorsAndMembers()) {
            int ticks = silentTicks.getOrDefault(peer, 0);
            if (ticks <= SILENT_TICKS) {
                ticks = risk.online().isOnline() && risk.presence().isThere(peer, clock.seconds()) ? ticks + 1 : 0;
                silentTicks.put(peer, ticks);
            }
            areAllSilent &= ticks > SILENT_TICKS;
        }
        if (areAllSilent) {
            record(0);
        }
    }

    void agree(PeerId account) {
        if (absences.hasGap() && books.isKnown(account) && agreed.add(account)) {
            journal.append(new CatchUpEntry.Agreed(clock.seconds(), account));
        }
    }

    /** Unlike an agreement, this only ends the node's silence: a later finding can still replace the account's last lock. */
    void setAhead(PeerId account, boolean isAhead) {
        if (isAhead) {
            ahead.add(account);
        } else {
            ahead.remove(account);
        }
    }

    /** Whether the node can have missed no lock of an account: it has no gap, or the jury has agreed since. */
    boolean isCurrent(PeerId account) {
        return !absences.hasGap() || agreed.contains(account);
    }

    /** Ends the staleness for later starts too, once the jury has agreed on every account. */
    void review() {
        if (clock.seconds() < staleUntilSeconds && books.accounts().allMatch(agreed::contains)) {
            record(0);
        }
    }

    boolean isStale(PeerId account) {
        return clock.seconds() < staleUntilSeconds && !agreed.contains(account) && !ahead.contains(account);
    }

    /** Whether the ledger can still lack the effects of locks that expired during an absence. */
    boolean needsRepair() {
        return returnedSeconds > 0
                && clock.seconds() - returnedSeconds
                        < REPAIR_SECONDS + books.terms().graceSeconds();
    }

    private void record(long untilSeconds) {
        staleUntilSeconds = untilSeconds;
        journal.append(entry());
    }

    void replay(CatchUpEntry.Stale entry) {
        staleUntilSeconds = entry.untilSeconds();
        returnedSeconds = entry.seconds();
    }

    void replay(CatchUpEntry.Agreed entry) {
        agreed.add(entry.account());
    }

    void checkpoint(Checkpoint out) {
        agreed.forEach(account -> out.add(new CatchUpEntry.Agreed(clock.seconds(), account)));
        if (needsRepair()) {
            out.add(entry());
        }
    }

    private CatchUpEntry entry() {
        return new CatchUpEntry.Stale(returnedSeconds, staleUntilSeconds);
    }

    boolean isFounder() {
        return books.terms().grantsMicros().containsKey(self);
    }

    /** 0 for a newcomer: it waits too, but that is normal and no reason to warn its owner. */
    long staleUntilSeconds() {
        boolean wasOnlineBefore =
                books.awakeSpans().stream().anyMatch(span -> span[0] < returnedSeconds - MoneyTerms.DAY);
        return wasOnlineBefore || wasRestored() ? staleUntilSeconds : 0;
    }

    long returnedSeconds() {
        return returnedSeconds;
    }
}
