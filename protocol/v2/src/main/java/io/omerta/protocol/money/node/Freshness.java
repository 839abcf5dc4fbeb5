package io.omerta.protocol.money.node;

import io.omerta.protocol.money.Grace;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashSet;
import java.util.List;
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

    private static final int UNTOLD_TICKS = 30;

    private final MoneyNode node;

    /** Accounts of the ledger on which the jury has agreed since the last start, or absence of a day. */
    private final Set<PeerId> agreed = new LinkedHashSet<>();

    private boolean isFirstSpan = true;
    private int untoldTicks;
    private long staleUntilSeconds;

    /** When the node last returned from such an absence; 0 if it never did. */
    private long returnedSeconds;

    Freshness(MoneyNode node) {
        this.node = node;
    }

    /** The node is online after an absence. */
    void woke(long absentSeconds) {
        long seconds = node.nowSeconds();
        if (absentSeconds > MoneyTerms.DAY) {
            agreed.clear();
        }
        boolean isFounding = isFirstSpan
                && node.terms().grantsMicros().containsKey(node.identity().peerId())
                && !wasRestored();
        long grace = Grace.leastSeconds(node.terms(), seconds);
        if (absentSeconds > grace + MoneyTerms.DAY && !isFounding && !node.isRestoring()) {
            returnedSeconds = seconds;
            // Without a grace period every weekend would silence all jurors.
            record(grace > 0 ? seconds + PATIENCE_SECONDS * (wasRestored() ? 4 : 1) : 0);
        }
        isFirstSpan = false;
    }

    /** A restored ledger may lack any amount of history, so its node is the last to answer. */
    private boolean wasRestored() {
        return RestoredAccount.of(node).wasRestored();
    }

    /** A juror has reported a balance. */
    void told() {
        untoldTicks = 0;
    }

    /** If every known peer is there for half an hour and none reports a balance, all were away, and nobody knows more. */
    void tick() {
        boolean waits = node.nowSeconds() < staleUntilSeconds && agreed.isEmpty() && !wasRestored();
        untoldTicks = waits && node.isAwake() && node.known().areAllPresent() ? untoldTicks + 1 : 0;
        if (untoldTicks > UNTOLD_TICKS) {
            record(0);
        }
    }

    void agree(PeerId account) {
        if (node.books().isKnown(account)) {
            agreed.add(account);
        }
    }

    boolean isAgreed(PeerId account) {
        return agreed.contains(account);
    }

    /** Ends the staleness for later starts too, once the jury has agreed on every account. */
    void review() {
        if (node.nowSeconds() < staleUntilSeconds && node.books().accounts().allMatch(agreed::contains)) {
            record(0);
        }
    }

    boolean isStale(PeerId account) {
        return node.nowSeconds() < staleUntilSeconds && !isAgreed(account);
    }

    /** Whether the ledger can still lack the effects of locks that expired during an absence. */
    boolean needsRepair() {
        return returnedSeconds > 0
                && node.nowSeconds() - returnedSeconds
                        < REPAIR_SECONDS + node.terms().graceSeconds();
    }

    private void record(long untilSeconds) {
        staleUntilSeconds = untilSeconds;
        node.write(entry());
    }

    void restore(MoneyEntry entry) {
        staleUntilSeconds = entry.micros();
        returnedSeconds = entry.seconds();
    }

    List<MoneyEntry> checkpoint() {
        return needsRepair() ? List.of(entry()) : List.of();
    }

    private MoneyEntry entry() {
        return new MoneyEntry(MoneyEntry.Kind.STALE, returnedSeconds, MoneyEntry.NOTHING, staleUntilSeconds, List.of());
    }
}
