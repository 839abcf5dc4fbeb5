package io.omerta.protocol.money.node;

import io.omerta.protocol.money.Allowance;
import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.ProviderView;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;

/** The provider's view of a v2 node: asks its risk part, and routes the events that the answers cause. */
record NodeAsProvider(MoneyNode node) implements ProviderView {
    @Override
    public long hourlyMicros() {
        return node.setup().rateMicros();
    }

    @Override
    public Beginning wouldBegin(MoneyLock draft) {
        return node.routed(node.risk().provider().wouldBegin(draft));
    }

    /** No receipt is worth anything after the closing. */
    @Override
    public Beginning begins(Hash lock) {
        return node.signatures().claims().hasClosed(lock)
                ? Beginning.NEVER
                : node.routed(node.risk().provider().begins(lock));
    }

    @Override
    public boolean bookRisk(Hash lock) {
        return node.risk().provider().risk(lock);
    }

    @Override
    public long aheadSeconds(PeerId consumer, long rateMicros) {
        return Allowance.aheadSeconds(node.belief(), consumer, rateMicros, node.clockSeconds());
    }

    @Override
    public List<PeerId> trustedBesides(PeerId consumer) {
        return node.risk().trust().mostTrusted().stream()
                .filter(peer -> !peer.equals(consumer) && !peer.equals(node.self()))
                .toList();
    }
}
