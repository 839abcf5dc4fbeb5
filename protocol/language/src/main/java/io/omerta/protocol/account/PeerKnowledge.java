package io.omerta.protocol.account;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.ChainReference;
import io.omerta.protocol.chain.ChainSegment;
import io.omerta.protocol.chain.PeerView;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Port: what this node has learnt of other peers, by gossip and by asking. Its answers are recorded with the input. */
public interface PeerKnowledge {
    Optional<PeerView> view(PeerId peer);

    default boolean hasView(PeerId peer) {
        return view(peer).isPresent();
    }

    /** Micro-credits that a peer can spend, as far as known; at least 0. */
    OptionalLong balanceMicros(PeerId peer);

    /**
     * What final locks take that this node has heard of, micro-credits by session. Those that have ended are among them: the
     * chain of the peer shows which.
     */
    default Map<Hash, Long> lockedMicros(PeerId peer) {
        return new TreeMap<>();
    }

    /** Own trust in a peer, thousandths, at least 0. */
    OptionalLong trustMilli(PeerId peer);

    /** The chain of a peer from its first block up to the block of a hash, if all of it is known. */
    Optional<ChainSegment> chainUpTo(PeerId owner, Hash head);

    /** What to refer to a chain by, up to the block of a hash, if all of it is known. */
    default Optional<ChainReference> reference(PeerId owner, Hash head) {
        return Optional.empty();
    }

    /**
     * The blocks of a chain that somebody refers to, from the first one up to that of a hash, if this node has verified the
     * chain as far as the reference goes and the hash is in it.
     */
    default Optional<List<Block>> referred(ChainReference reference, Hash upTo) {
        return Optional.empty();
    }
}
