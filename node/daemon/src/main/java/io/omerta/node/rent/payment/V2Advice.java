package io.omerta.node.rent.payment;

import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.wallet.RestoreText;
import io.omerta.node.wallet.WalletText;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.money.node.DisputedIncome;
import io.omerta.protocol.money.node.MissingWitnesses;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.MoneyWarnings;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.V2Reserve;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What the ledger of protocol v2 can tell a consumer that cannot rent. Each text is empty if there is nothing to say. */
final class V2Advice implements Advice {
    /** Why the node signs no lock: it was restored, or its witnesses are absent. */
    @Override
    public String obstacle(PeerLedger ledger) {
        return MoneyNode.of(ledger)
                .map(node -> RestoreText.obstacle(
                                node, other -> ShortPeerId.of(other).hex())
                        .orElseGet(() -> witnesses(node)))
                .orElse("");
    }

    @Override
    public Optional<String> shortfall(Peer peer, long amountMicros, long nowSeconds) {
        return peer.money()
                .flatMap(money -> FundsForecast.shortfall(
                        money.wallet().without(V2Reserve.micros(peer)),
                        amountMicros,
                        nowSeconds,
                        ZoneId.systemDefault()));
    }

    @Override
    public String refund() {
        return "an hour after its end";
    }

    @Override
    public long firmMillis() {
        return 2 * 3_600_000;
    }

    @Override
    public String tooLate() {
        return "the provider does not trust this node yet, and would begin in two hours; rent from one that"
                + " does, ask its owner to use \"omerta node trust\", or try again when it has less at risk with strangers";
    }

    @Override
    public String notFirmSoon(Optional<Payment.HoldUp> holdUp) {
        return "the provider does not trust this node yet and needs two hours to accept a lock; ask its owner to run \"omerta node trust\"";
    }

    @Override
    public Optional<Payment.HoldUp> holdUp(Peer peer, Hash lock, Predicate<PeerId> isConnected) {
        return Optional.empty();
    }

    @Override
    public String missingFunds(Peer peer) {
        return peer.money()
                .flatMap(MoneyNode::of)
                .map(node -> {
                    long held = DisputedIncome.of(node).heldMicros();
                    return held > 0 ? WalletText.held(held) : anchors(node);
                })
                .orElse("");
    }

    private static String witnesses(MoneyNode node) {
        return MissingWitnesses.of(node)
                .map(missing -> "nothing was locked: "
                        + WalletText.missingWitnesses(names(missing.absent()), missing.untilSeconds()))
                .orElse("");
    }

    private static String anchors(MoneyNode node) {
        List<PeerId> absent = MoneyWarnings.of(node).absentAnchors();
        return node.isAwake() || absent.isEmpty()
                ? ""
                : "This node confirms no payments now, and these anchors are not connected: "
                        + String.join(", ", names(absent))
                        + ". One trusted or listed peer is enough; \"omerta node status\" shows the next step";
    }

    private static List<String> names(List<PeerId> peers) {
        return peers.stream().map(peer -> ShortPeerId.of(peer).hex()).toList();
    }
}
