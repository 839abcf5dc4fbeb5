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

    private final MoneyNode node;

    /** Accounts of the ledger on which the jury has agreed since the last start, or absence of a day. */
    private final Set<PeerId> agreed = new LinkedHashSet<>();

    private boolean isFirstSpan = true;
    private long staleUntilSeconds;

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
                && !RestoredAccount.of(node).wasRestored();
        long grace = Grace.leastSeconds(node.terms(), seconds);
        if (grace > 0 && absentSeconds > grace + MoneyTerms.DAY && !isFounding && !node.isRestoring()) {
            record(seconds + PATIENCE_SECONDS);
        }
        isFirstSpan = false;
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

    private void record(long untilSeconds) {
        staleUntilSeconds = untilSeconds;
        node.write(entry());
    }

    void restore(MoneyEntry entry) {
        staleUntilSeconds = entry.micros();
    }

    List<MoneyEntry> checkpoint() {
        return node.nowSeconds() < staleUntilSeconds ? List.of(entry()) : List.of();
    }

    private MoneyEntry entry() {
        return new MoneyEntry(
                MoneyEntry.Kind.STALE, node.nowSeconds(), MoneyEntry.NOTHING, staleUntilSeconds, List.of());
    }
}
