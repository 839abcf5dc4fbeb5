package io.omerta.node.service;

import io.omerta.protocol.money.node.LedgerProgress;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Tells the owner whether the ledger is still catching up, and what it waits for.
 *
 * @param onlineSeconds since the node last came online; negative while it is offline
 * @param jurors their names
 */
record LedgerStatus(LedgerProgress progress, long onlineSeconds, List<String> jurors) {
    /** Jurors that have been away themselves answer within this time. */
    private static final long PATIENCE_SECONDS = 45 * 60;

    private static final int NAMED_MAX = 3;

    static Optional<LedgerStatus> of(RunningNode node) {
        return node.look(peer -> peer.money().map(money -> of(money, node.names()::text)));
    }

    static LedgerStatus of(MoneyNode money, Function<PeerId, String> names) {
        List<long[]> spans = money.books().awakeSpans();
        return new LedgerStatus(
                LedgerProgress.of(money),
                money.isAwake() ? money.books().nowSeconds() - spans.get(spans.size() - 1)[0] : -1,
                money.jurors().stream().limit(NAMED_MAX).map(names).toList());
    }

    String summary() {
        List<String> gaps = new ArrayList<>();
        if (progress.unverifiedAccounts() > 0 && !jurors.isEmpty()) {
            gaps.add("accounts to compare with trusted peers: " + progress.unverifiedAccounts() + " of "
                    + progress.accounts());
        }
        if (progress.waitingLocks() > 0) {
            gaps.add("locks that wait for earlier payments: " + progress.waitingLocks());
        }
        String verdict = gaps.isEmpty() ? "unverified; " : "incomplete; ";
        if (onlineSeconds < 0) {
            gaps.add("the node is offline");
        } else if (lacksReports()) {
            gaps.add("no trusted peer has reported balances yet");
        }
        return gaps.isEmpty() ? "no known gaps" : verdict + String.join("; ", gaps);
    }

    /** Only if waiting will not help. */
    Optional<String> warning() {
        return progress.waitingLocks() > 0 && lacksReports() && onlineSeconds >= PATIENCE_SECONDS
                ? Optional.of(
                        "the ledger is incomplete, because no trusted peer reports the older balances. A peer does so only while it is"
                                + " online and up to date: check \"omerta node status\" at " + String.join(", ", jurors)
                                + ", or add a member with \"omerta node trust\"")
                : Optional.empty();
    }

    private boolean lacksReports() {
        return progress.hasGap() && !progress.hasReports() && !jurors.isEmpty();
    }
}
