package io.omerta.node.rent.payment;

import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.wallet.WalletText;
import io.omerta.protocol.money.node.MissingWitnesses;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.MoneyWarnings;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.stream.Stream;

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
        MoneyWarnings warnings = MoneyWarnings.of(node);
        List<PeerId> absent = Stream.concat(warnings.absentAnchors().stream(), warnings.departedAnchors().stream())
                .distinct()
                .toList();
        return node.isAwake() || absent.isEmpty()
                ? ""
                : "This node confirms no payments while these anchors are not connected: "
                        + String.join(", ", names(absent))
                        + ". If they stay away, name another peer with \"omerta node trust\"";
    }

    private static List<String> names(List<PeerId> peers) {
        return peers.stream().map(peer -> ShortPeerId.of(peer).hex()).toList();
    }
}
