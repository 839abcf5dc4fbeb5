package io.omerta.protocol.peer;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainSegment;
import io.omerta.protocol.chain.SignedHeader;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.wire.PeerId;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Gives neighbours the blocks of the own chain before they are told that these exist. Of a block that is lost with its owner's disk
 * either somebody has the whole, or nobody has heard: then another one can take its place.
 */
final class GivenBlocks {
    private final Hasher hasher;

    /** The last block that each neighbour was given. */
    private final TreeMap<PeerId, SignedHeader> last = new TreeMap<>();

    GivenBlocks(Hasher hasher) {
        this.hasher = hasher;
    }

    /**
     * Gives a neighbour what is new, at most a page.
     *
     * @return the head that it may be told of now: that of what it was given the last time, since messages may overtake each other;
     *     null if it was given nothing yet
     */
    @Nullable
    SignedHeader give(PeerId neighbour, Chain chain, ChainFollowing.Surroundings peer) {
        SignedHeader before = last.get(neighbour);
        long first = chain.firstHeight();
        boolean isNew = before == null || before.header().height() < first;
        if (isNew && first < chain.height() && chain.beforeGap() != null) {
            // The neighbour cannot ask for this block: it does not know where the gap ends.
            send(neighbour, chain.page(first, first), peer);
        }
        // Who has just come lacks more than the last block, and will ask for the rest.
        long from =
                isNew ? chain.height() : Objects.requireNonNull(before).header().height() + 1;
        if (from <= chain.height()) {
            ChainSegment blocks = chain.page(from, chain.height());
            send(neighbour, blocks, peer);
            last.put(neighbour, blocks.blocks().get(blocks.blocks().size() - 1).signedHeader(hasher));
        }
        return before;
    }

    private static void send(PeerId neighbour, ChainSegment blocks, ChainFollowing.Surroundings peer) {
        Block first = blocks.blocks().get(0);
        peer.send(
                neighbour,
                Frame.Kind.NEW_BLOCKS,
                ChainPage.CODEC.encode(new ChainPage(first.owner(), first.height(), blocks)));
    }

    void forget(PeerId neighbour) {
        last.remove(neighbour);
    }
}
