package io.omerta.protocol.peer;

import io.omerta.protocol.chain.Anchor;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainSegment;
import io.omerta.protocol.chain.Checkpoint;
import io.omerta.protocol.chain.SegmentVerdict;
import io.omerta.protocol.chain.SegmentVerifier;
import io.omerta.protocol.chain.SignedHeader;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A peer's own chain, extended by the blocks that neighbours return and compared with the heads that they have seen. */
final class RecoveredChain {
    private final NodeIdentity self;
    private final long formerMillis;
    private final SegmentVerifier segments;
    private final List<Block> added = new ArrayList<>();
    private @Nullable Chain chain;
    private @Nullable SignedHeader highest;
    private @Nullable SignedHeader contradiction;

    /** Of the highest head that is not from before an earlier restore. */
    private long toldHeight = -1;

    /** @param formerMillis an earlier restore has dealt with the blocks up to this time */
    RecoveredChain(NodeIdentity self, @Nullable Chain chain, long formerMillis) {
        this.self = self;
        this.chain = chain;
        this.formerMillis = formerMillis;
        this.segments = new SegmentVerifier(self.hasher(), self.verifier());
    }

    @Nullable
    Chain chain() {
        return chain;
    }

    long height() {
        return chain == null ? -1 : chain.height();
    }

    long firstHeight() {
        return chain == null ? 0 : chain.firstHeight();
    }

    List<Block> added() {
        return List.copyOf(added);
    }

    @Nullable
    SignedHeader highest() {
        return highest;
    }

    @Nullable
    SignedHeader contradiction() {
        return contradiction;
    }

    /** Whether the peer has signed blocks that this chain does not have. */
    boolean lacksBlocks() {
        return toldHeight > height() || contradiction != null;
    }

    /** Takes a head that a neighbour has seen. */
    void take(SignedHeader head) {
        if (isOwn(head)) {
            compare(head);
            toldHeight = isFormer(head)
                    ? toldHeight
                    : Math.max(toldHeight, head.header().height());
            if (highest == null || head.header().height() > highest.header().height()) {
                highest = head;
            }
        }
    }

    /** Compares blocks with the chain and adds those that follow it; false if they do not fit. */
    boolean take(List<Block> blocks) {
        int known = 0;
        for (Block block : blocks) {
            Hash own = chain == null ? null : chain.hashAt(block.height());
            if (own == null) {
                break;
            }
            SignedHeader header = block.signedHeader(self.hasher());
            if (!header.checkpoint(self.hasher()).hash().equals(own)) {
                contradict(header);
                return false;
            }
            known++;
        }
        return known == blocks.size() || extend(blocks.subList(known, blocks.size()));
    }

    private boolean extend(List<Block> blocks) {
        Chain shorter = chain;
        Anchor anchor = shorter == null
                ? new Anchor.Genesis(self.peerId())
                : new Anchor.After(shorter.checkpoint(), shorter.head().timeMillis());
        if (segments.verify(new ChainSegment(blocks), anchor) instanceof SegmentVerdict.Valid valid) {
            chain = shorter == null ? Chain.of(valid.segment()) : shorter.extended(valid.segment());
            added.addAll(blocks);
            if (highest != null) {
                compare(highest);
            }
            return true;
        }
        Block first = blocks.get(0);
        if (shorter != null
                && first.height() == shorter.height() + 1
                && !first.previous().equals(shorter.headHash())) {
            contradict(first.signedHeader(self.hasher()));
        }
        return false;
    }

    private void compare(SignedHeader head) {
        Checkpoint told = head.checkpoint(self.hasher());
        if (chain != null && chain.hashAt(told.height()) != null && !chain.contains(told)) {
            contradict(head);
        }
    }

    private void contradict(SignedHeader block) {
        if (!isFormer(block) && isOwn(block)) {
            contradiction = block;
        }
    }

    private boolean isOwn(SignedHeader block) {
        return block.header().owner().equals(self.peerId()) && block.isSignedByOwner(self.hasher(), self.verifier());
    }

    private boolean isFormer(SignedHeader block) {
        return block.header().timeMillis() <= formerMillis;
    }
}
