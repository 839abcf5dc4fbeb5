package io.omerta.protocol.peer;

import io.omerta.protocol.chain.PeerView;
import io.omerta.protocol.chain.PeerViews;
import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Whom an invite names as a newcomer's anchors in place of founders that have left. */
final class InviteAnchors {
    /** A laptop that is closed over a weekend has not left. */
    private static final long SILENCE_MILLIS = 3_000L * MoneyTerms.DAY;

    private InviteAnchors() {}

    /** The inviter's present anchors, founders first; empty if the founders that a newcomer would trust are all among them. */
    static Optional<List<PeerId>> of(PeerId inviter, PeerLedger money, PeerViews views, Predicate<PeerId> isConnected) {
        long nowMillis = 1_000 * money.nowSeconds();
        long joinedMillis = views.peers().stream()
                .flatMap(peer -> views.view(peer).stream())
                .mapToLong(PeerView::firstContactMillis)
                .min()
                .orElse(nowMillis);
        List<PeerId> present = money.anchors().stream()
                .filter(anchor -> isConnected.test(anchor)
                        || nowMillis
                                        - views.view(anchor)
                                                .map(PeerView::lastContactMillis)
                                                .orElse(joinedMillis)
                                < SILENCE_MILLIS)
                .toList();
        List<PeerId> founders = Anchors.richestFirst(money.terms().grantsMicros())
                .filter(founder -> !founder.equals(inviter))
                .limit(Anchors.COUNT - 1)
                .toList();
        return present.containsAll(founders)
                ? Optional.empty()
                : Optional.of(Stream.concat(founders.stream().filter(present::contains), present.stream())
                        .distinct()
                        .limit(Anchors.COUNT - 1)
                        .toList());
    }
}
