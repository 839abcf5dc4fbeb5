package io.omerta.protocol.money.node;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.risk.Trust;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Optional;

/**
 * What keeps a node from confirming payments, for its owner to act on.
 *
 * @param absentAnchors anchors that are silent
 * @param refusedGrace the latest lock since the node started that a trusted peer has signed with a grace period which this node's
 *     terms do not allow: the two have different terms
 */
public record MoneyWarnings(List<PeerId> absentAnchors, Optional<MoneyLock> refusedGrace) {
    public MoneyWarnings {
        absentAnchors = List.copyOf(absentAnchors);
    }

    public static MoneyWarnings of(MoneyNode node) {

        return new MoneyWarnings(
                node.risk().trust().anchors().stream()
                        .filter(peer -> !node.risk().presence().isThere(peer, node.clockSeconds()))
                        .toList(),
                node.router().refusedGrace());
    }

    static boolean showsOtherGrace(MoneyLock invalid, MoneyTerms terms, Trust trust) {
        return invalid.graceSeconds() > terms.graceSecondsAt(invalid.startSeconds())
                && trust.limitMicros(invalid.account()) > 0;
    }
}
