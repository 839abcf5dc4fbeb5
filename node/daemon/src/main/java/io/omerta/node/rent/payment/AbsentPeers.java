package io.omerta.node.rent.payment;

import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.wallet.WalletText;
import io.omerta.protocol.money.node.MissingWitnesses;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.MoneyWarnings;
import io.omerta.protocol.wire.PeerId;
import java.util.List;

/** Names the witnesses and anchors whose absence keeps this node from renting. Each text is empty if there are none. */
final class AbsentPeers {
    private AbsentPeers() {}

    static String witnesses(MoneyNode node) {
        return MissingWitnesses.of(node)
                .map(missing -> "nothing was locked: "
                        + WalletText.missingWitnesses(names(missing.absent()), missing.untilSeconds()))
                .orElse("");
    }

    static String anchors(MoneyNode node) {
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
