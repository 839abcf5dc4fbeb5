package io.omerta.protocol.money.risk;

import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.stream.IntStream;

/** Trust for tests without a node. */
public final class Trusting {
    private Trusting() {}

    /** That of a live node with these anchors. */
    public static Trust anchors(LedgerFixture at, int... anchors) {
        List<PeerId> peers = IntStream.of(anchors).mapToObj(at::peer).toList();
        RiskSettings settings =
                new RiskSettings(peers, 3, 1, true, 2 * LedgerFixture.CR, 0, LedgerFixture.FOUNDED_SECONDS);
        Trust trust = new Trust(at.ledger.self(), at.ledger.books().terms(), settings, at.disk.journal, at);
        peers.forEach(peer -> trust.set(peer, Anchors.INTRODUCED_MICROS));
        return trust;
    }
}
