package io.omerta.protocol.money.node;

import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.wire.PeerId;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The neighbours that keep a node online: peers that it trusts, and members on the network's list. Any other identity may be a Sybil
 * that hides conflicts. Being listed adds no trust.
 */
final class KnownPeers {
    private final MoneyNode node;
    private Set<PeerId> listed = Collections.emptySet();

    KnownPeers(MoneyNode node) {
        this.node = node;
    }

    void list(Set<PeerId> members) {
        listed = node.terms().has(MoneyRule.KNOWN_NEIGHBOUR) ? members : Collections.emptySet();
    }

    /** The weight of a neighbour's clock in the median; 0 if the neighbour does not keep this node online. */
    long weightMicros(PeerId peer) {
        if (!node.terms().has(MoneyRule.TRUSTED_CLOCKS)) {
            return 1;
        }
        long trust = node.weightMicros(peer);
        if (trust > 0 || node.belief().isExcluded(peer)) {
            return trust;
        }
        return listed.contains(peer) || trustsNobody() ? 1 : 0;
    }

    boolean isListed(PeerId peer) {
        return listed.contains(peer) && !node.belief().isExcluded(peer);
    }

    /** Whether a person has vouched that a peer is no Sybil identity: it is listed or an anchor. */
    boolean isVouchedFor(PeerId peer) {
        return listed.contains(peer) || node.anchors().all().contains(peer);
    }

    private boolean trustsNobody() {
        return node.belief().othersBelieved(node.identity().peerId(), 1, node.nowSeconds()) == 0;
    }

    /** How many known neighbours the node needs: one, except in experiments, and never more than it has anchors. */
    int needed() {
        MoneySetup setup = node.setup();
        int needed = node.terms().has(MoneyRule.KNOWN_NEIGHBOUR)
                ? Math.min(setup.neighbours(), setup.companions())
                : setup.companions();
        return needed > 1 && setup.isSmall()
                ? Math.max(1, Math.min(needed, node.anchors().all().size()))
                : needed;
    }

    boolean areEnough(Collection<PeerId> neighbours) {
        int needed = needed();
        return neighbours.stream()
                        .filter(peer -> weightMicros(peer) > 0)
                        .limit(needed)
                        .count()
                == needed;
    }

    /** Whether every juror and every other listed member is a neighbour now. */
    boolean areAllPresent() {
        return Stream.concat(node.jurors().stream(), listed.stream())
                .allMatch(peer ->
                        peer.equals(node.identity().peerId()) || node.presence().isThere(peer, node.nowSeconds()));
    }

    boolean areThere() {
        return node.presence().isAwake(node.nowSeconds(), confirmsAlone() ? 0 : needed(), this::weightMicros);
    }

    Optional<OfflineReason> whyOffline() {
        if (areThere()) {
            return Optional.empty();
        }
        List<PeerId> present = node.presence().present(node.nowSeconds());
        if (present.isEmpty()) {
            return Optional.of(OfflineReason.NO_NEIGHBOUR);
        }
        return Optional.of(areEnough(present) ? OfflineReason.CLOCK : OfflineReason.NO_KNOWN_NEIGHBOUR);
    }

    /**
     * Terms without a grace period leave two hours to confirm a payment. A sole founder that needed company would lose the last payment
     * of each member that goes offline.
     */
    private boolean confirmsAlone() {
        return node.terms().graceSecondsAt(node.nowSeconds()) == 0
                && node.setup().isSmall()
                && node.setup().introducedMicros().isEmpty()
                && node.anchors().all().isEmpty()
                && node.presence().hearsWhoeverThereIs(node.nowSeconds());
    }
}
