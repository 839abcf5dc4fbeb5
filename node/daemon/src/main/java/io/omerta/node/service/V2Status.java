package io.omerta.node.service;

import io.omerta.node.wallet.Amount;
import io.omerta.protocol.money.journal.CatchUpEntry.LateClaim;
import io.omerta.protocol.money.node.LedgerDoubts;
import io.omerta.protocol.money.node.LedgerProgress;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.peer.ProtocolV2;
import io.omerta.protocol.wire.PeerId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Tells the owner whether the ledger is still catching up, and what it waits for.
 *
 * @param onlineSeconds since the node last came online; negative while it is offline
 * @param jurors their names
 * @param staleUntilSeconds see {@link LedgerDoubts}
 * @param disagreements with jurors, in words, the largest first
 * @param deductedMicros see {@link LedgerDoubts}
 * @param excessMicros see {@link LedgerDoubts}
 * @param blocked the names of {@link LedgerDoubts#blocked}
 * @param lateClaim the warning of a {@link LateClaim}
 */
record V2Status(
        LedgerProgress progress,
        long onlineSeconds,
        List<String> jurors,
        long staleUntilSeconds,
        List<String> disagreements,
        long deductedMicros,
        long excessMicros,
        List<String> blocked,
        Optional<String> lateClaim) {
    /** Jurors that have been away themselves answer within this time. */
    private static final long PATIENCE_SECONDS = 45 * 60;

    /** By then a node that has come online has asked its jury about all waiting locks. */
    private static final long COMPARED_SECONDS = 2 * 60 * 60;

    private static final int NAMED_MAX = 3;

    static Optional<V2Status> of(RunningNode node) {
        return node.look(peer -> ProtocolV2.money(peer).map(money -> of(money, node.names()::text)));
    }

    static V2Status of(MoneyNode money, Function<PeerId, String> names) {
        List<long[]> spans = money.books().awakeSpans();
        LedgerDoubts doubts = LedgerDoubts.of(money);
        return new V2Status(
                LedgerProgress.of(money),
                money.isAwake() ? money.books().nowSeconds() - spans.get(spans.size() - 1)[0] : -1,
                money.jurors().stream().limit(NAMED_MAX).map(names).toList(),
                doubts.staleUntilSeconds(),
                doubts.disagreements().stream()
                        .map(each -> names.apply(each.account()) + " has " + Amount.text(each.ownMicros())
                                + " credits here and " + Amount.text(each.reportedMicros()) + " at "
                                + names.apply(each.juror()))
                        .toList(),
                doubts.deductedMicros(),
                doubts.excessMicros(),
                doubts.blocked().stream().limit(NAMED_MAX).map(names).toList(),
                doubts.lateClaim().map(late -> describe(late, names)));
    }

    private static String describe(LateClaim late, Function<PeerId, String> names) {
        return "a receipt or closing contradicts a settled payment from "
                + names.apply(late.payer()) + " to "
                + names.apply(late.provider()) + ". Other members' ledgers may differ by "
                + Amount.text(late.micros()) + " credits for both; see \"Ledgers that differ\" in monitoring.md";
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
        if (!disagreements.isEmpty()) {
            gaps.add("balances that differ at trusted peers: " + disagreements.size());
        }
        String verdict = gaps.isEmpty() ? "unverified; " : "incomplete; ";
        if (onlineSeconds < 0) {
            gaps.add("the node is offline");
        } else if (lacksReports()) {
            gaps.add("no trusted peer has reported balances yet");
        }
        return gaps.isEmpty() ? "no known gaps" : verdict + String.join("; ", gaps);
    }

    /** Only if waiting for some hours will not help. */
    Optional<String> warning() {
        return Stream.of(silence(), disagreement(), blockage(), deduction(), excess(), lateClaim)
                .flatMap(Optional::stream)
                .reduce((one, other) -> one + "; " + other);
    }

    private Optional<String> disagreement() {
        return disagreements.stream()
                .findFirst()
                .map(largest -> "ledgers have differed for hours: " + largest
                        + ". Either may be wrong, and payments of that account may go unconfirmed;"
                        + " see \"Ledgers that differ\" in monitoring.md");
    }

    private Optional<String> blockage() {
        return blocked.isEmpty() || lacksReports() || onlineSeconds < COMPARED_SECONDS
                ? Optional.empty()
                : Optional.of(
                        "payments by " + String.join(", ", blocked)
                                + " cannot be confirmed, because they follow expired ones that this node's trusted peers do not confirm."
                                + " If you know that these members were cut off for weeks, see \"Ledgers that differ\" in monitoring.md");
    }

    private Optional<String> deduction() {
        return deductedMicros == 0
                ? Optional.empty()
                : Optional.of("this node's balance was lowered by " + Amount.text(deductedMicros)
                        + " credits to match its trusted peers. Income may have reached them only after its grace period;"
                        + " see \"Ledgers that differ\" in monitoring.md");
    }

    private Optional<String> excess() {
        return excessMicros == 0 || onlineSeconds < COMPARED_SECONDS
                ? Optional.empty()
                : Optional.of("the ledger holds at least " + Amount.text(excessMicros)
                        + " credits more than the money supply. After a long split a payment can count for both of its sides, by accident or by fraud;"
                        + " see \"Ledgers that differ\" in monitoring.md");
    }

    private String staleness() {
        return staleUntilSeconds == 0
                ? ""
                : ". This node was away for long, and reports no unverified balance itself until "
                        + Instant.ofEpochSecond(staleUntilSeconds);
    }

    private Optional<String> silence() {
        return (progress.waitingLocks() > 0 || staleUntilSeconds > 0)
                        && lacksReports()
                        && onlineSeconds >= PATIENCE_SECONDS
                ? Optional.of(
                        "the ledger is incomplete, because no trusted peer reports the older balances. A peer does so only while it is"
                                + " online and up to date: check \"omerta node status\" at " + String.join(", ", jurors)
                                + ", or add a member with \"omerta node trust\"" + staleness())
                : Optional.empty();
    }

    private boolean lacksReports() {
        return progress.hasGap() && !progress.hasReports() && !jurors.isEmpty();
    }
}
