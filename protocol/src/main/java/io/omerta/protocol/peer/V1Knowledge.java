package io.omerta.protocol.peer;

import io.omerta.protocol.account.ChainTrust;
import io.omerta.protocol.account.PeerKnowledge;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainReference;
import io.omerta.protocol.chain.ChainSegment;
import io.omerta.protocol.chain.Checkpoint;
import io.omerta.protocol.chain.PeerView;
import io.omerta.protocol.chain.PeerViews;
import io.omerta.protocol.gossip.GossipNode;
import io.omerta.protocol.v1.account.ChainFunds;
import io.omerta.protocol.v1.account.Incomes;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** What a peer knows of others: the heads that they signed, the chains that it has verified, and locks it has heard of. */
final class V1Knowledge implements PeerKnowledge {
    private final PeerViews views;
    private final KnownChains chains;
    private final ChainFunds funds;
    private final ChainTrust trust;
    private final Incomes incomes;
    private final GossipNode gossip;

    V1Knowledge(
            PeerViews views,
            KnownChains chains,
            ChainFunds funds,
            ChainTrust trust,
            Incomes incomes,
            GossipNode gossip) {
        this.views = views;
        this.chains = chains;
        this.funds = funds;
        this.trust = trust;
        this.incomes = incomes;
        this.gossip = gossip;
    }

    @Override
    public Optional<PeerView> view(PeerId peer) {
        return views.view(peer);
    }

    @Override
    public OptionalLong balanceMicros(PeerId peer) {
        Chain chain = chains.chain(peer);
        if (chain == null) {
            return OptionalLong.empty();
        }
        List<Block> blocks = blocks(chain);
        // As of the last block: what falls back by time does so for all who know the chain, or for none.
        long asOfMillis = blocks.get(blocks.size() - 1).timeMillis();
        return funds.freeMicros(blocks, asOfMillis, incomes, session -> true);
    }

    @Override
    public Map<Hash, Long> lockedMicros(PeerId peer) {
        return gossip.lockedMicros(peer);
    }

    @Override
    public OptionalLong trustMilli(PeerId peer) {
        Chain chain = chains.chain(peer);
        return chain == null ? OptionalLong.empty() : OptionalLong.of(trust.ownerMilli(blocks(chain)));
    }

    @Override
    public Optional<ChainSegment> chainUpTo(PeerId owner, Hash head) {
        return chains.upTo(owner, head);
    }

    @Override
    public Optional<ChainReference> reference(PeerId owner, Hash head) {
        long height = chains.height(owner, head);
        return height < 0 ? Optional.empty() : Optional.of(new ChainReference(new Checkpoint(owner, height, head)));
    }

    @Override
    public Optional<List<Block>> referred(ChainReference reference, Hash upTo) {
        PeerId owner = reference.head().owner();
        Chain chain = chains.chain(owner);
        long height = chains.height(owner, upTo);
        return chain != null
                        && chain.contains(reference.head())
                        && height >= 0
                        && height <= reference.head().height()
                ? Optional.of(blocks(chain).subList(0, (int) height + 1))
                : Optional.empty();
    }

    private static List<Block> blocks(Chain chain) {
        return chain.blocks(chain.height());
    }
}
