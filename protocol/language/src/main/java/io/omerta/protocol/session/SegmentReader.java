package io.omerta.protocol.session;

import io.omerta.protocol.chain.Anchor;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainSegment;
import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.chain.SegmentVerdict;
import io.omerta.protocol.chain.SegmentVerifier;
import io.omerta.protocol.chain.VerifiedSegment;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.RecentlyUsed;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Reads chains of others that travel in messages. What does not verify from the first block on says nothing. Remembers the
 * last few, because one step asks several questions about the same bytes. Not for use by several threads.
 */
@API(status = API.Status.STABLE)
public final class SegmentReader {
    private final SegmentVerifier verifier;
    private final Map<ByteString, Optional<VerifiedSegment>> known;

    /** Encodings of segments from the first block on, by the hash of the last. */
    private final Map<Hash, ByteString> written;

    private record Longest(int blocks, Hash last, ByteString bytes) {}

    /** Of each owner the longest of them: the next one has the same blocks first. */
    private final Map<PeerId, Longest> longest;

    private boolean defers;

    /** A segment from the first block on, whose bytes nobody may ever ask for. */
    private final class Unwritten extends ByteString.Source {
        private final VerifiedSegment segment;

        Unwritten(VerifiedSegment segment, int bytes) {
            super(bytes);
            this.segment = segment;
        }

        boolean isOf(SegmentReader reader) {
            return reader == SegmentReader.this;
        }

        @Override
        protected ByteString make() {
            return encoded(segment);
        }
    }

    /** @param rememberedMax at least 1 */
    public SegmentReader(Hasher hasher, Verifier verifier, int rememberedMax) {
        this.verifier = new SegmentVerifier(hasher, verifier);
        this.known = new RecentlyUsed<>(rememberedMax);
        this.written = new RecentlyUsed<>(rememberedMax);
        this.longest = new RecentlyUsed<>(rememberedMax);
    }

    /** See {@link Programs#deferring}. */
    void defer(boolean whether) {
        defers = whether;
    }

    /** The segment, if all of it is right. */
    public Optional<VerifiedSegment> read(ByteString bytes) {
        if (bytes.source() instanceof Unwritten own && own.isOf(this)) {
            return Optional.of(own.segment);
        }
        Optional<VerifiedSegment> segment = known.get(bytes);
        if (segment == null) {
            segment = verify(bytes);
            known.put(bytes, segment);
        }
        return segment;
    }

    /**
     * The encoding of all kept blocks of a chain, which need not be verified again where this reader is shared; null if they are too
     * many for one segment.
     */
    @Nullable
    ByteString write(Chain chain) {
        boolean isWhole = chain.firstHeight() == 0;
        ByteString bytes = isWhole ? written.get(chain.headHash()) : null;
        if (bytes != null) {
            return bytes;
        }
        VerifiedSegment segment = chain.beginningUpTo(chain.height());
        if (segment == null) {
            return null;
        }
        if (!isWhole) {
            return write(segment.segment(), chain.headHash());
        }
        bytes = defers ? ByteString.deferred(new Unwritten(segment, (int) chain.segmentBytes())) : encoded(segment);
        written.put(chain.headHash(), bytes);
        return bytes;
    }

    /**
     * The encoding of a segment, the same object again as long as it is remembered.
     *
     * @param last hash of its last block
     */
    public ByteString write(ChainSegment segment, Hash last) {
        if (segment.blocks().get(0).height() > 0) {
            return ByteString.ofOwned(ChainSegment.CODEC.encode(segment));
        }
        return written.computeIfAbsent(last, hash -> ByteString.ofOwned(ChainSegment.CODEC.encode(segment)));
    }

    /** @param segment from the first block on */
    private ByteString encoded(VerifiedSegment segment) {
        int blocks = segment.blocks().size();
        Longest earlier = longest.get(segment.owner());
        boolean isLonger = earlier == null || earlier.blocks < blocks;
        ByteString bytes =
                earlier != null && isLonger && segment.hash(earlier.blocks - 1).equals(earlier.last)
                        ? ChainSegment.encodeLonger(earlier.bytes, earlier.blocks, segment.blocks())
                        : ByteString.ofOwned(ChainSegment.CODEC.encode(segment.segment()));
        if (isLonger) {
            longest.put(segment.owner(), new Longest(blocks, segment.hash(blocks - 1), bytes));
        }
        known.putIfAbsent(bytes, Optional.of(segment));
        return bytes;
    }

    /** The blocks of a right segment up to that of a hash. */
    public Optional<List<Block>> upTo(ByteString bytes, Hash hash) {
        return read(bytes).flatMap(segment -> upTo(segment, hash));
    }

    public static Optional<List<Block>> upTo(VerifiedSegment segment, Hash hash) {
        for (int i = segment.blocks().size() - 1; i >= 0; i--) {
            if (segment.hash(i).equals(hash)) {
                return Optional.of(segment.blocks().subList(0, i + 1));
            }
        }
        return Optional.empty();
    }

    private Optional<VerifiedSegment> verify(ByteString bytes) {
        if (ChainSegment.CODEC.parse(bytes) instanceof Parsed.Read<ChainSegment> read) {
            ChainSegment segment = read.record();
            Anchor genesis = new Anchor.Genesis(segment.blocks().get(0).owner());
            if (verifier.verify(segment, genesis) instanceof SegmentVerdict.Valid valid) {
                return Optional.of(valid.segment());
            }
        }
        return Optional.empty();
    }
}
