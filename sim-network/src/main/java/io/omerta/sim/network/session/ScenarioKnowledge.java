package io.omerta.sim.network.session;

import io.omerta.protocol.account.PeerKnowledge;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainReference;
import io.omerta.protocol.chain.ChainSegment;
import io.omerta.protocol.chain.PeerView;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * What every node has learnt of the others before the run: their chains as they were then, and nothing since. What is newer
 * a witness has to ask for. A chain that is too long for a message is referred to; whoever is handed the reference has its blocks at
 * once, where a whole peer would fetch them.
 */
final class ScenarioKnowledge implements PeerKnowledge {
    private final SessionPopulation population;
    private final Map<PeerId, Optional<PeerView>> views = new LinkedHashMap<>();

    private final CurrentKnowledge fetched;

    /** @param fetched all chains as they are now */
    ScenarioKnowledge(SessionPopulation population, CurrentKnowledge fetched) {
        this.fetched = fetched;
        this.population = population;
    }

    private Optional<Chain> chain(PeerId peer) {
        OptionalInt node = population.known(peer);
        return node.isEmpty() ? Optional.empty() : Optional.of(population.chain(node.getAsInt()));
    }

    @Override
    public Optional<PeerView> view(PeerId peer) {
        return views.computeIfAbsent(peer, this::firstView);
    }

    @Override
    public boolean hasView(PeerId peer) {
        return population.known(peer).isPresent();
    }

    private Optional<PeerView> firstView(PeerId peer) {
        return chain(peer)
                .map(chain -> new PeerView(
                        chain.head().signedHeader(population.identities().hasher()),
                        chain.checkpoint(),
                        population.bornMillis(),
                        SessionPopulation.EPOCH_MILLIS,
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
        return chain(owner, head).map(chain -> chain.page(chain.firstHeight(), chain.height()));
    }

    @Override
    public Optional<ChainReference> reference(PeerId owner, Hash head) {
        return chain(owner, head).map(chain -> new ChainReference(chain.checkpoint()));
    }

    @Override
    public Optional<List<Block>> referred(ChainReference reference, Hash upTo) {
        return fetched.referred(reference, upTo);
    }

    private Optional<Chain> chain(PeerId owner, Hash head) {
        return chain(owner).filter(chain -> chain.checkpoint().hash().equals(head));
    }
}
