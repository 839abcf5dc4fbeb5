package io.omerta.sim.network.session;

import io.omerta.protocol.account.PeerKnowledge;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainReference;
import io.omerta.protocol.chain.ChainSegment;
import io.omerta.protocol.chain.Checkpoint;
import io.omerta.protocol.chain.PeerView;
import io.omerta.protocol.crypto.RecentlyUsed;
import io.omerta.protocol.session.SessionHost;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What every node knows once gossip has told everybody everything: all chains as they are now. Messages then refer to chains
 * and carry none.
 */
final class CurrentKnowledge implements PeerKnowledge {
    /** Chains that were read last; one session asks often about the same two. */
    private static final int CHAINS_REMEMBERED = 256;

    private final SessionPopulation population;
    private final @Nullable SessionHost[] hosts;
    private final Map<PeerId, SessionHost> ofFurtherIdentities = new LinkedHashMap<>();
    private final Map<Hash, List<Block>> read = new RecentlyUsed<>(CHAINS_REMEMBERED);

    CurrentKnowledge(SessionPopulation population) {
        this.population = population;
        this.hosts = new SessionHost[population.nodes()];
    }

    /** From now on an identity is what this host runs. */
    void runs(Self self, SessionHost host) {
        PeerId peer = self.identity().peerId();
        if (population.known(peer).isPresent()) {
            hosts[self.node()] = host;
        } else {
            ofFurtherIdentities.put(peer, host);
        }
    }

    /** The chain of a node as it is now. */
    Chain chain(int node) {
        SessionHost host = hosts[node];
        return host == null ? population.chain(node) : host.chain();
    }

    private Optional<Chain> chain(PeerId peer) {
        OptionalInt node = population.known(peer);
        return node.isEmpty()
                ? Optional.ofNullable(ofFurtherIdentities.get(peer)).map(SessionHost::chain)
                : Optional.of(chain(node.getAsInt()));
    }

    /** All blocks up to one; the same list again as long as it is remembered. */
    List<Block> blocks(Chain chain, Checkpoint upTo) {
        return read.computeIfAbsent(upTo.hash(), hash -> chain.blocks(upTo.height()));
    }

    /** The block of a hash, looked for from the end, where those are that anybody asks for. */
    private static Optional<Checkpoint> find(Chain chain, Hash hash) {
        for (long height = chain.height(); height >= chain.firstHeight(); height--) {
            Checkpoint block = new Checkpoint(chain.owner(), height, hash);
            if (chain.contains(block)) {
                return Optional.of(block);
            }
        }
        return Optional.empty();
    }

    @Override
    public Optional<PeerView> view(PeerId peer) {
        return chain(peer)
                .map(chain -> new PeerView(
                        chain.head().signedHeader(population.identities().hasher()),
                        chain.checkpoint(),
                        population.bornMillis(),
                        Math.max(SessionPopulation.EPOCH_MILLIS, chain.head().timeMillis()),
                        false));
    }

    @Override
    public OptionalLong balanceMicros(PeerId peer) {
        return OptionalLong.empty();
    }

    @Override
    public OptionalLong trustMilli(PeerId peer) {
        return OptionalLong.empty();
    }

    @Override
    public Optional<ChainSegment> chainUpTo(PeerId owner, Hash head) {
        return Optional.empty();
    }

    @Override
    public Optional<ChainReference> reference(PeerId owner, Hash head) {
        return chain(owner).flatMap(chain -> find(chain, head)).map(ChainReference::new);
    }

    @Override
    public Optional<List<Block>> referred(ChainReference reference, Hash upTo) {
        return chain(reference.head().owner())
                .filter(chain -> chain.contains(reference.head()))
                .flatMap(chain -> find(chain, upTo)
                        .filter(block -> block.height() <= reference.head().height())
                        .map(block -> blocks(chain, block)));
    }
}
