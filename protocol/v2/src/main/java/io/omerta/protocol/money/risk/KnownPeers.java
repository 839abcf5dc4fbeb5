package io.omerta.protocol.money.risk;

import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.PeerId;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The neighbours that keep a node online: peers that it trusts, and members on the network's list. Any other identity may be a Sybil
 * that hides conflicts. Being listed adds no trust.
 */
public final class KnownPeers {

    private Set<PeerId> listed = Collections.emptySet();

    private final PeerId self;
    private final MoneyTerms terms;
    private final Trust trust;
    private final Presence presence;
    private final MoneyClock clock;

    KnownPeers(PeerId self, MoneyTerms terms, Trust trust, Presence presence, MoneyClock clock) {
        this.self = self;
        this.terms = terms;
        this.trust = trust;
        this.presence = presence;
        this.clock = clock;
    }

    public void list(Set<PeerId> members) {
        listed = terms.has(MoneyRule.KNOWN_NEIGHBOUR) ? members : Collections.emptySet();
    }

    /** The weight of a neighbour's clock in the median; 0 if the neighbour does not keep this node online. */
    long weightMicros(PeerId peer) {
        if (!terms.has(MoneyRule.TRUSTED_CLOCKS)) {
            return 1;
        }
        long weight = trust.weightMicros(peer);
        if (weight > 0 || trust.limits().isExcluded(peer)) {
            return weight;
        }
        return listed.contains(peer) || trust.trustsNobody() ? 1 : 0;
    }

    public boolean isListed(PeerId peer) {
        return listed.contains(peer) && !trust.limits().isExcluded(peer);
    }

    /** Whether a person has vouched that a peer is no Sybil identity: it is listed or an anchor. */
    public boolean isVouchedFor(PeerId peer) {
        return listed.contains(peer) || trust.anchors().contains(peer);
    }

    public boolean areEnough(Collection<PeerId> neighbours) {
        int needed = trust.neededNeighbours();
        return neighbours.stream()
                        .filter(peer -> weightMicros(peer) > 0)
                        .limit(needed)
                        .count()
                == needed;
    }

    /** The one decision "online": enough known neighbours are there, and their clocks agree with this one. */
    public boolean keepOnline() {
        return presence.hasAgreeingClocks(
                clock.seconds(), confirmsAlone() ? 0 : trust.neededNeighbours(), this::weightMicros);
    }

    /**
     * Terms without a grace period leave two hours to confirm a payment. A sole founder that needed company would lose the last payment
     * of each member that goes offline.
     */
    private boolean confirmsAlone() {
        return terms.graceSecondsAt(clock.seconds()) == 0
                && trust.settings().isSmall()
                && trust.settings().introducers().isEmpty()
                && trust.anchors().isEmpty()
                && presence.hearsWhoeverThereIs(clock.seconds());
    }

    /** Five peers to appoint as witnesses, or none. */
    public List<PeerId> witnessCandidates() {
        if (!terms.has(MoneyRule.PRESENCE) && presence.neighbours().size() >= MoneyLock.CABAL) {
            return presence.neighbours().stream()
                    .sorted()
                    .limit(MoneyLock.CABAL)
                    .toList();
        }
        return presence.candidates(self, trust.mostTrusted(), trust::weightMicros, clock.seconds());
    }

    /** Every juror and every other listed member. */
    public List<PeerId> jurorsAndMembers() {
        return Stream.concat(trust.jurors().stream(), listed.stream())
                .filter(peer -> !peer.equals(self))
                .distinct()
                .toList();
    }
}
