package io.omerta.protocol.session;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainGap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Moves the blocks of ended sessions from a compacted journal to the chain's archive. The archive is written first, and only above the
 * heights on which the present journal relies, so a crash at any moment loses nothing.
 */
public final class ChainArchiving {
    /** Fewer are not worth a file. */
    private static final int BLOCKS_MIN = 16;

    /** What ended sessions have left, and the input of an open session that follows it, if any. */
    private static final class Stretch {
        final List<Block> blocks = new ArrayList<>();
        final List<Remainder> remainders = new ArrayList<>();
        byte @Nullable [] input;
    }

    private ChainArchiving() {}

    /**
     * A journal that restores the same host, given the archive.
     *
     * @param isNeeded tells which blocks stay in the journal too
     */
    public static List<byte[]> archived(SessionHost.Setup setup, List<byte[]> journal, Predicate<Block> isNeeded) {
        SessionHost host = new SessionHost(setup, SessionObserver.none());
        List<Stretch> stretches = new ArrayList<>(List.of(new Stretch()));
        long archivedHeight = -1;
        for (byte[] entry : journal) {
            long before = host.chain().height();
            host.replay(entry);
            Stretch stretch = stretches.get(stretches.size() - 1);
            Remainder remainder = Remainder.parse(entry);
            if (remainder != null) {
                stretch.blocks.addAll(host.chain().heldFrom(before + 1));
                stretch.remainders.add(new Remainder(remainder.numbers(), List.of(), remainder.ended()));
            } else if (HeldBlock.parse(entry) != null) {
                stretch.blocks.add(host.chain().head());
                archivedHeight = host.chain().height();
            } else {
                stretch.input = entry;
                stretches.add(new Stretch());
            }
        }
        Chain chain = host.chain();
        List<Block> unarchived = chain.heldFrom(archivedHeight + 1);
        if (unarchived.size() < BLOCKS_MIN || !chain.archive().write(unarchived)) {
            return journal;
        }

        return stretches.stream()
                .flatMap(stretch -> entries(stretch, isNeeded).stream())
                .toList();
    }

    /** The last block stays because the next one follows it, and both ends of a gap because they delimit it. */
    private static List<byte[]> entries(Stretch stretch, Predicate<Block> isNeeded) {
        List<byte[]> entries = new ArrayList<>();
        List<Block> blocks = stretch.blocks;
        for (int i = 0; i < blocks.size(); i++) {
            Block block = blocks.get(i);
            if (i == blocks.size() - 1 || isGap(block) || isGap(blocks.get(i + 1)) || isNeeded.test(block)) {
                entries.add(new HeldBlock(block).encode());
            }
        }
        stretch.remainders.forEach(remainder -> entries.add(remainder.encode()));
        if (stretch.input != null) {
            entries.add(stretch.input);
        }
        return entries;
    }

    private static boolean isGap(Block block) {
        return ChainGap.in(block.body()) != null;
    }
}
