package io.omerta.node.service;

import io.omerta.node.wallet.WalletText;
import io.omerta.node.wallet.WrongClock;
import io.omerta.protocol.money.node.MissingWitnesses;
import io.omerta.protocol.money.node.MoneyWarnings;
import io.omerta.protocol.money.node.OfflineReason;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.ProtocolV2;
import java.util.Optional;

/** Why the ledger of protocol v2 confirms or signs nothing. Each is empty for another ledger. */
final class V2Warnings {
    private V2Warnings() {}

    static Optional<String> missedSwitch(RunningNode node) {
        return node.look(peer -> ProtocolV2.money(peer).map(MoneyWarnings::of))
                .flatMap(MoneyWarnings::refusedGrace)
                .map(lock ->
                        "this node has missed a switch of the grace period, and refuses payments of its trusted peer "
                                + node.names().text(lock.account()) + "; " + TermsDifference.TAKE_AN_INVITE);
    }

    /** The message about the clock, if that keeps the node offline. Strangers with wrong clocks cannot cause it on a node that is online. */
    static Optional<String> wrongClock(Peer peer, RunningNode node) {
        return ProtocolV2.money(peer)
                .filter(money -> !money.isAwake())
                .flatMap(money -> money.whyOffline().equals(Optional.of(OfflineReason.CLOCK))
                        ? Optional.of(WrongClock.text(node.clockOffsetNanos()))
                        : node.wrongClock());
    }

    /** Why the node confirms no payments, unless that is about to end by itself or it has never met anybody. */
    static Optional<String> offline(Peer peer, RunningNode node) {
        return node.access().out().or(() -> wrongClock(peer, node)).or(() -> ProtocolV2.money(peer)
                .filter(money -> !money.isAwake()
                        && !money.isOnlineWith(node.connected())
                        && !money.jurors().isEmpty())
                .map(money -> WalletText.offline(
                        MoneyWarnings.of(money).absentAnchors().stream()
                                .map(node.names()::text)
                                .toList(),
                        peer.members()
                                .steward()
                                .map(steward -> steward.equals(node.peerId())
                                        ? "this node"
                                        : "the steward " + node.names().text(steward))
                                .orElse("a steward, which \"omerta node rekey\" appoints"))));
    }

    static Optional<String> missingWitnesses(Peer peer, RunningNode node) {
        return ProtocolV2.money(peer)
                .flatMap(MissingWitnesses::of)
                .map(missing -> WalletText.missingWitnesses(
                        missing.absent().stream().map(node.names()::text).toList(), missing.untilSeconds()));
    }
}
