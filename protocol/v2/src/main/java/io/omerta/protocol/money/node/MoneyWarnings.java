package io.omerta.protocol.money.node;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Optional;

/**
 * What keeps a node from confirming payments, for its owner to act on.
 *
 * @param absentAnchors anchors that are silent and still required
 * @param departedAnchors anchors that have been silent for a day of listening time; any other trusted peer stands in for them
 * @param refusedGrace the latest lock since the node started that a trusted peer has signed with a grace period which this node's
 *     terms do not allow: the two have different terms
 */
public record MoneyWarnings(
        List<PeerId> absentAnchors, List<PeerId> departedAnchors, Optional<MoneyLock> refusedGrace) {
    public MoneyWarnings {
        absentAnchors = List.copyOf(absentAnchors);
        departedAnchors = List.copyOf(departedAnchors);
    }

    public static MoneyWarnings of(MoneyNode node) {
        Anchors anchors = node.anchors();
        return new MoneyWarnings(
                anchors.required().stream()
                        .filter(peer -> !node.presence().isThere(peer, node.nowSeconds()))
                        .toList(),
                anchors.all().stream().filter(anchors::hasDeparted).toList(),
                node.refusedGrace());
    }
}
