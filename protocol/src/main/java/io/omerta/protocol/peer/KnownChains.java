package io.omerta.protocol.peer;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainSegment;
import io.omerta.protocol.chain.VerifiedSegment;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import io.omerta.protocol.wire.ValueMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The chains of others, verified from their first blocks on. Bounded in number and in bytes of each; the one that was not used for
 * longest gives way. With a bound on the memory of all, a chain that is too long loses its oldest blocks; without, it gets no new
 * ones. Mutable; owned by one machine.
 */
final class KnownChains {
    /** What Java spends on a block, and on each value in its body, beside their encoding. */
    private static final int BLOCK_OVERHEAD_BYTES = 300;

    private static final int VALUE_OVERHEAD_BYTES = 48;

    private static final class Known {
        Chain chain;
        long bytes;
        long memoryBytes;

        /** Hashes of the blocks that are kept, for who names a block by its hash. */
        final List<Hash> hashes = new ArrayList<>();

        Known(Chain chain) {
            this.chain = chain;
        }
    }

    private final int chainsMax;
    private final long chainBytesMax;
    private final long memoryBytesMax;
    private final Map<PeerId, Known> chains = new LinkedHashMap<>(16, 0.75f, true);
    private long memoryBytes;

    /** @param memoryBytesMax of all chains together, or 0 */
    KnownChains(int chainsMax, long chainBytesMax, long memoryBytesMax) {
        this.chainsMax = chainsMax;
        this.chainBytesMax = chainBytesMax;
        this.memoryBytesMax = memoryBytesMax;
    }

    /** From its first block on as far as it is known, or null. */
    @Nullable
    Chain chain(PeerId owner) {
        Chain kept = end(owner);
        return kept == null || kept.firstHeight() > 0 ? null : kept;
    }

    /** What is kept of a chain, with or without its first blocks, or null. */
    @Nullable
    Chain end(PeerId owner) {
        Known known = chains.get(owner);
        return known == null ? null : known.chain;
    }

    /**
     * Adds blocks to a chain that they follow, or begins one with them.
     *
     * @return whether there was room for them
     */
    boolean add(VerifiedSegment segment) {
        long bytes =
                ChainSegment.CODEC.toStruct(new ChainSegment(segment.blocks())).encodedBytes();
        Known known = chains.get(segment.owner());
        if (memoryBytesMax == 0 && bytes + (known == null ? 0 : known.bytes) > chainBytesMax) {
            return false;
        }
        if (known == null) {
            makeRoom();
            known = new Known(Chain.of(segment));
            chains.put(segment.owner(), known);
        } else {
            known.chain = known.chain.extended(segment);
        }
        for (int i = 0; i < segment.blocks().size(); i++) {
            known.hashes.add(segment.hash(i));
        }
        if (memoryBytesMax == 0) {
            known.bytes += bytes;
            return true;
        }
        for (Block block : segment.blocks()) {
            count(known, block, 1);
        }
        keepWithinBounds(known);
        return chains.containsKey(segment.owner());
    }

    private void count(Known known, Block block, int sign) {
        long memory = BLOCK_OVERHEAD_BYTES + block.encodedBytes() + VALUE_OVERHEAD_BYTES * values(block.body());
        known.bytes += (long) sign * block.encodedBytes();
        known.memoryBytes += sign * memory;
        memoryBytes += sign * memory;
    }

    /** A body of many short values takes many times its length. */
    private static long values(Value value) {
        List<Value> parts = List.of();
        if (value instanceof Struct struct) {
            parts = struct.values();
        } else if (value instanceof ValueList list) {
            parts = list.elements();
        } else if (value instanceof ValueMap map) {
            parts = new ArrayList<>(map.keys());
            parts.addAll(map.values());
        }
        // A field has a name, too.
        long count = value instanceof Struct ? 2L + parts.size() : 1;
        for (Value part : parts) {
            count += values(part);
        }
        return count;
    }

    private void keepWithinBounds(Known grown) {
        while (grown.bytes > chainBytesMax && grown.hashes.size() > 1) {
            shorten(grown);
        }
        while (memoryBytes > memoryBytesMax) {
            Known largest = Collections.max(chains.values(), Comparator.comparingLong(known -> known.memoryBytes));
            if (largest.hashes.size() > 1) {
                shorten(largest);
            } else {
                forget(largest.chain.owner());
            }
        }
    }

    /** By a quarter, since it takes time for all that stays. */
    private void shorten(Known known) {
        int blocks = Math.max(1, known.hashes.size() / 4);
        long first = known.chain.firstHeight();
        for (long height = first; height < first + blocks; height++) {
            count(known, Objects.requireNonNull(known.chain.blockAt(height)), -1);
        }
        known.chain = known.chain.from(first + blocks);
        known.hashes.subList(0, blocks).clear();
    }

    /** The height of the block of a hash in a {@link #chain}, or -1. */
    long height(PeerId owner, Hash hash) {
        Known known = chains.get(owner);
        return known == null || known.chain.firstHeight() > 0 ? -1 : known.hashes.lastIndexOf(hash);
    }

    /** The chain up to the block of a hash, if it is known and short enough for one segment. */
    Optional<ChainSegment> upTo(PeerId owner, Hash hash) {
        Known known = chains.get(owner);
        long height = height(owner, hash);
        if (known == null || height < 0) {
            return Optional.empty();
        }
        ChainSegment segment = known.chain.page(0, height);
        return segment.blocks().size() == height + 1 ? Optional.of(segment) : Optional.empty();
    }

    private void makeRoom() {
        if (chains.size() == chainsMax) {
            forget(chains.keySet().iterator().next());
        }
    }

    void forget(PeerId owner) {
        Known known = chains.remove(owner);
        memoryBytes -= known == null ? 0 : known.memoryBytes;
    }
}
