package io.omerta.node.rent.payment;

import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.wallet.RestoreText;
import io.omerta.node.wallet.WalletText;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.money.node.DisputedIncome;
import io.omerta.protocol.money.node.MissingWitnesses;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.MoneyWarnings;
import io.omerta.protocol.wire.PeerId;
import java.util.List;

/** What the ledger of protocol v2 can tell a consumer that cannot rent. Each text is empty if there is nothing to say. */
final class V2Advice {
    private V2Advice() {}

    /** Why the node signs no lock: it was restored, or its witnesses are absent. */
    static String obstacle(PeerLedger ledger) {
        return MoneyNode.of(ledger)
                .map(node -> RestoreText.obstacle(
                                node, other -> ShortPeerId.of(other).hex())
                        .orElseGet(() -> witnesses(node)))
                .orElse("");
    }

    /** Why less money is free than the owner may expect. */
    static String missingFunds(PeerLedger ledger) {
        return MoneyNode.of(ledger)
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
