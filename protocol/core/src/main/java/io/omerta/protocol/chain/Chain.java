package io.omerta.protocol.chain;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A peer's own chain, immutable: appending gives a longer chain and leaves this one as it is, in constant time and memory.
 * A machine may thus be copied, compared and explored with its chain in it.
 *
 * <p>Each link also points further back, at the distance that lets any height be found in logarithmic time (Myers, "An
 * applicative random-access stack", 1983).
 *
 * <p>A live node's chain may hold only some of its old blocks in memory, and read the others from a {@link BlockArchive}.
 *
 * <p>Two chains are equal if they end in the same block and begin at the same height: the hash of the head covers the rest.
 */
@API(status = API.Status.STABLE)
public final class Chain {
    private static final StructShape GENESIS_SHAPE = StructShape.of(Block.GENESIS, List.of());

    /**
     * Where the blocks without a link are.
     *
     * @param first the link at the first height, or null if no block has been skipped since
     * @param linkedHeight from which on each block has its link
     */
    private record Archived(BlockArchive archive, @Nullable Chain first, long linkedHeight) {
        static final Archived NOTHING = new Archived(BlockArchive.NONE, null, 0);
    }

    private final Archived archived;

    /** The previous link, also across a gap or archived blocks. */
    private final @Nullable Chain shorter;

    private final Chain jump;
    private final Block head;
    private final Hash headHash;
    private final long firstHeight;
    private final long height;

    /** How many blocks back the jump goes, and that from there: kept here, so that appending mostly reads no older link. */
    private final int span;

    private final int nextSpan;

    /** Of the encodings of the blocks from {@link #linkedHeight} on. */
    private final long bytes;

    private Chain(@Nullable Chain shorter, Block head, Hash headHash) {
        this(shorter, head, headHash, inherited(shorter, head));
    }

    private static Archived inherited(@Nullable Chain shorter, Block head) {
        if (shorter == null) {
            return Archived.NOTHING;
        }
        return shorter.height + 1 == head.height() ? shorter.archived : new Archived(shorter.archive(), null, 0);
    }

    private Chain(@Nullable Chain shorter, Block head, Hash headHash, Archived archived) {
        this.archived = archived;
        this.shorter = shorter;
        this.head = head;
        this.headHash = headHash;
        this.height = head.height();
        if (shorter == null || shorter.height + 1 != height) {
            this.bytes = head.encodedBytes();
            this.firstHeight = archived.first == null ? height : archived.first.height;
            this.jump = this;
            this.span = 0;
            this.nextSpan = 0;
        } else {
            this.bytes = head.encodedBytes() + shorter.bytes;
            this.firstHeight = shorter.firstHeight;
            this.jump = shorter.span == shorter.nextSpan ? shorter.jump.jump : shorter;
            this.span = (int) (height - jump.height);
            this.nextSpan = jump.span;
        }
    }

    /** A new chain, of its first block alone. */
    public static Chain begin(long nowMillis, Signer owner, Hasher hasher) {
        return signed(null, 0, BlockHeader.NO_BLOCK, nowMillis, genesisBody(), owner, hasher);
    }

    /** A chain that ends in a new block, hashed once for the signature and for whoever refers to it. */
    private static Chain signed(
            @Nullable Chain shorter,
            long height,
            Hash previous,
            long timeMillis,
            Struct body,
            Signer signer,
            Hasher hasher) {
        PeerId owner = signer.peerId();
        Hash hash =
                Block.header(owner, height, previous, timeMillis, body, hasher).hash(hasher);
        return new Chain(shorter, new Block(owner, height, previous, timeMillis, body, signer.sign(hash)), hash);
    }

    /** The chain whose only kept blocks are those of a segment, such as the first one read back after a restart. */
    public static Chain of(VerifiedSegment segment) {
        Chain chain = new Chain(null, segment.blocks().get(0), segment.hash(0));
        return chain.grown(segment, 1);
    }

    /**
     * This chain with the blocks of a segment that follows it.
     *
     * @throws IllegalArgumentException if it does not
     */
    public Chain extended(VerifiedSegment segment) {
        Block first = segment.blocks().get(0);
        if (!first.owner().equals(owner())
                || first.height() != height() + 1
                || !first.previous().equals(headHash)
                || first.timeMillis() < head.timeMillis()) {
            throw new IllegalArgumentException("the segment from height " + first.height()
                    + " does not follow the chain, which ends at height " + height());
        }
        return grown(segment, 0);
    }

    private Chain grown(VerifiedSegment segment, int from) {
        Chain chain = this;
        for (int i = from; i < segment.blocks().size(); i++) {
            chain = new Chain(chain, segment.blocks().get(i), segment.hash(i));
        }
        return chain;
    }

    /**
     * This chain and one more block. Where the clock has gone back, the block bears the time of the one before it.
     *
     * @param body what to record; not of type {@link Block#GENESIS}. After a {@link ChainGap} the chain begins with that block
     * @param signer of the owner; the signature is the same each time, so that appending again after a crash is no fork
     * @throws IllegalArgumentException if the signer is another's or the body is too long
     */
    public Chain append(Struct body, long nowMillis, Signer signer, Hasher hasher) {
        if (!signer.peerId().equals(owner())) {
            throw new IllegalArgumentException("the chain of " + owner() + " cannot be extended by " + signer.peerId());
        }
        if (body.shape().name().equals(Block.GENESIS)) {
            throw new IllegalArgumentException("only the first block of a chain is of type " + Block.GENESIS);
        }
        long timeMillis = Math.max(nowMillis, head.timeMillis());
        ChainGap gap = ChainGap.in(body);
        if (gap != null) {
            long resumed = Math.max(height, gap.knownHeight()) + ChainGap.SKIPPED;
            return signed(this, resumed, gap.known(), timeMillis, body, signer, hasher);
        }
        return signed(this, height() + 1, headHash, timeMillis, body, signer, hasher);
    }

    /** This chain with a place for its old blocks. */
    @API(status = API.Status.INTERNAL)
    public Chain withArchive(BlockArchive archive) {
        return new Chain(shorter, head, headHash, new Archived(archive, archived.first, archived.linkedHeight));
    }

    @API(status = API.Status.INTERNAL)
    public BlockArchive archive() {
        return archived.archive;
    }

    /** This chain up to a later block of its own, which is not verified. The blocks in between are in the archive, unless it is a gap. */
    @API(status = API.Status.INTERNAL)
    public Chain skipTo(Block block, Hasher hasher) {
        if (!block.owner().equals(owner()) || block.height() <= height) {
            throw new IllegalArgumentException(
                    "block " + block.height() + " of " + block.owner() + " does not continue " + this);
        }
        Hash hash = block.header(hasher).hash(hasher);
        return block.height() == height + 1 || ChainGap.in(block.body()) != null
                ? new Chain(this, block, hash)
                : new Chain(this, block, hash, new Archived(archive(), linkAt(firstHeight), block.height()));
    }

    /** The height from which on all blocks are in memory. */
    @API(status = API.Status.INTERNAL)
    public long linkedHeight() {
        return Math.max(firstHeight, archived.linkedHeight);
    }

    /** This chain with all blocks since its last gap in memory; itself if the archive has lost one. */
    @API(status = API.Status.INTERNAL)
    public Chain loaded(Hasher hasher) {
        if (archived.first == null) {
            return this;
        }
        Chain whole = archived.first.withArchive(archive());
        while (whole.height < height) {
            Block next = blockAt(whole.height + 1);
            if (next == null) {
                return this;
            }
            whole = whole.skipTo(next, hasher);
        }
        return whole;
    }

    /** The blocks in memory from a height on, across gaps, oldest first. They include all on which a node's decisions depend. */
    @API(status = API.Status.INTERNAL)
    public List<Block> heldFrom(long fromHeight) {
        List<Block> held = new ArrayList<>();
        for (Chain at = this; at != null && at.height >= fromHeight; at = at.shorter) {
            held.add(at.head);
        }
        Collections.reverse(held);
        return held;
    }

    private boolean isArchived(long blockHeight) {
        return blockHeight > firstHeight && blockHeight < archived.linkedHeight;
    }

    /** What the owner had of its chain before the last {@link ChainGap}, or null if there is none. */
    @API(status = API.Status.INTERNAL)
    public @Nullable Chain beforeGap() {
        return firstHeight == 0 ? null : Objects.requireNonNull(linkAt(firstHeight)).shorter;
    }

    /** All blocks that are kept, those before gaps and in the archive too, oldest first. */
    @API(status = API.Status.INTERNAL)
    public Stream<Block> history() {
        Chain earlier = beforeGap();
        return Stream.concat(
                earlier == null ? Stream.empty() : earlier.history(),
                between(firstHeight, height).filter(Objects::nonNull));
    }

    /** Null stands for a block that the archive has lost. */
    private Stream<Block> between(long fromHeight, long toHeight) {
        return LongStream.rangeClosed(fromHeight, toHeight).mapToObj(this::blockAt);
    }

    /**
     * This chain without the blocks before one.
     *
     * @throws IllegalArgumentException if there is none at that height
     */
    public Chain from(long fromHeight) {
        if (fromHeight < linkedHeight() || fromHeight > height) {
            throw new IllegalArgumentException(
                    "the chain has blocks " + firstHeight + " to " + height() + ", but not " + fromHeight);
        }
        ArrayDeque<Chain> kept = new ArrayDeque<>();
        for (Chain at = this; at != null && at.height() >= fromHeight; at = at.shorter) {
            kept.push(at);
        }
        Chain first = kept.pop();
        Chain chain = new Chain(null, first.head, first.headHash);
        for (Chain link : kept) {
            chain = new Chain(chain, link.head, link.headHash);
        }
        return chain;
    }

    public PeerId owner() {
        return head.owner();
    }

    /** The last block. */
    public Block head() {
        return head;
    }

    /** The hash of the last block. */
    public Hash headHash() {
        return headHash;
    }

    /** The height of the last block. */
    public long height() {
        return height;
    }

    /** The last block, as others may refer to it. */
    public Checkpoint checkpoint() {
        return new Checkpoint(owner(), height(), headHash);
    }

    /** The height of the first block that is kept: 0, or where the chain was pruned or has its last gap. */
    public long firstHeight() {
        return firstHeight;
    }

    /** The block at a height, or null if there is none or it was pruned or lost. Time grows with the logarithm of the length. */
    public @Nullable Block blockAt(long height) {
        if (isArchived(height)) {
            return archive().read(height);
        }
        Chain link = linkAt(height);
        return link == null ? null : link.head;
    }

    /** The hash of the block at a height, or null where {@link #blockAt} gives none. */
    public @Nullable Hash hashAt(long height) {
        if (isArchived(height)) {
            Block next = blockAt(height + 1);
            return next == null ? null : next.previous();
        }
        Chain link = linkAt(height);
        return link == null ? null : link.headHash;
    }

    /** Whether a block is one of those kept. */
    public boolean contains(Checkpoint block) {
        return block.owner().equals(owner()) && Objects.equals(hashAt(block.height()), block.hash());
    }

    /**
     * As many blocks from a height on as one segment may hold.
     *
     * @param fromHeight of the first
     * @param toHeight of the last, at most
     * @throws IllegalArgumentException if there is no block at these heights
     */
    public ChainSegment page(long fromHeight, long toHeight) {
        if (fromHeight > toHeight || fromHeight < firstHeight || toHeight > height()) {
            throw new IllegalArgumentException("the chain has blocks " + firstHeight + " to " + height() + ", but "
                    + fromHeight + " to " + toHeight + " were asked for");
        }
        long last = Math.min(toHeight, fromHeight + ChainSegment.BLOCKS_MAX - 1);
        if (fromHeight < linkedHeight()) {
            return ChainSegment.beginningOf(
                    between(fromHeight, last).takeWhile(Objects::nonNull).toList());
        }
        ArrayDeque<Block> blocks = new ArrayDeque<>();
        for (Chain at = linkAt(last); at != null && at.height() >= fromHeight; at = at.shorter) {
            blocks.push(at.head);
        }
        return ChainSegment.beginningOf(new ArrayList<>(blocks));
    }

    /**
     * All blocks that are kept up to a height, however many.
     *
     * @throws IllegalArgumentException if there is no block at that height
     */
    public List<Block> blocks(long toHeight) {
        if (archived.first != null && toHeight >= firstHeight && toHeight <= height) {
            return between(firstHeight, toHeight).filter(Objects::nonNull).toList();
        }
        Chain last = linkAt(toHeight);
        if (last == null) {
            throw new IllegalArgumentException(
                    "the chain has blocks " + firstHeight + " to " + height() + ", but not " + toHeight);
        }
        return new Backwards<>(last, link -> link.head);
    }

    /** Length of the encoding that a segment of all kept blocks would have. */
    public long segmentBytes() {
        return ChainSegment.beginning((int) (height - firstHeight + 1)).length + bytes;
    }

    /** All kept blocks up to a height, or null if it is not one of theirs or they are too many for one segment. */
    public @Nullable VerifiedSegment beginningUpTo(long toHeight) {
        Chain last = linkAt(toHeight);
        if (last == null
                || archived.first != null
                || toHeight - firstHeight >= ChainSegment.BLOCKS_MAX
                || ChainSegment.FRAME_BYTES_MAX + last.bytes > ChainSegment.ENCODED_BYTES_MAX) {
            return null;
        }
        return new VerifiedSegment(
                new Backwards<>(last, link -> link.head), new Backwards<>(last, link -> link.headHash));
    }

    /**
     * Something of each link up to one, oldest first. Who reads a chain again mostly looks at its last blocks: links are found from
     * the end, as far as they are asked for. Not for use by several threads.
     */
    private static final class Backwards<T> extends AbstractList<T> implements RandomAccess {
        private final Chain last;
        private final Function<Chain, T> part;

        /** The newest first. */
        private final List<Chain> found = new ArrayList<>();

        Backwards(Chain last, Function<Chain, T> part) {
            this.last = last;
            this.part = part;
            found.add(last);
        }

        @Override
        public int size() {
            return (int) (last.height - last.firstHeight + 1);
        }

        @Override
        public T get(int index) {
            if (index == 0) {
                return part.apply(Objects.requireNonNull(last.linkAt(last.firstHeight)));
            }
            int back = size() - 1 - Objects.checkIndex(index, size());
            while (found.size() <= back) {
                found.add(Objects.requireNonNull(found.get(found.size() - 1).shorter));
            }
            return part.apply(found.get(back));
        }
    }

    /** This chain as it was at a height, or null if that block is missing or archived. */
    public @Nullable Chain linkAt(long height) {
        if (height < firstHeight || height > height()) {
            return null;
        }
        if (height < archived.linkedHeight) {
            return height == firstHeight ? archived.first : null;
        }
        Chain at = this;
        while (at != null && at.height() != height) {
            at = at.height - at.span >= height ? at.jump : at.shorter;
        }
        return at;
    }

    static Struct genesisBody() {
        return Struct.of(GENESIS_SHAPE, List.of());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Chain that && headHash.equals(that.headHash) && firstHeight == that.firstHeight;
    }

    @Override
    public int hashCode() {
        return headHash.hashCode();
    }

    @Override
    public String toString() {
        return "Chain[" + owner() + ", blocks " + firstHeight + " to " + height() + "]";
    }
}
