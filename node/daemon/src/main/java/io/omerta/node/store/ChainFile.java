package io.omerta.node.store;

import io.omerta.protocol.chain.Anchor;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainSegment;
import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.chain.SegmentVerdict;
import io.omerta.protocol.chain.SegmentVerifier;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The chain with which a peer began, as pages in a journal of its own. What was appended since is in the peer's journal. */
public final class ChainFile {
    private ChainFile() {}

    /**
     * Writes a chain to a new file.
     *
     * @throws JournalException if it cannot be written
     */
    public static void write(Path file, Chain chain) {
        try (FileJournal journal = FileJournal.open(file)) {
            long height = chain.firstHeight();
            while (height <= chain.height()) {
                ChainSegment page = chain.page(height, chain.height());
                journal.append(ChainSegment.CODEC.encode(page));
                height += page.blocks().size();
            }
            journal.sync();
        } catch (IOException e) {
            throw JournalException.failed(file, "write the chain", e);
        }
    }

    /**
     * Reads and verifies a chain.
     *
     * @throws JournalException if it is not the whole and true chain of this owner
     */
    public static Chain read(Path file, PeerId owner, SegmentVerifier verifier) {
        List<byte[]> pages = FileJournal.read(file);
        @Nullable Chain chain = null;
        for (byte[] page : pages) {
            Anchor anchor = chain == null
                    ? new Anchor.Genesis(owner)
                    : new Anchor.After(chain.checkpoint(), chain.head().timeMillis());
            if (!(ChainSegment.CODEC.parse(page) instanceof Parsed.Read<ChainSegment> read)) {
                throw JournalException.foreign(file, "this is not a chain of this version");
            }
            SegmentVerdict verdict = verifier.verify(read.record(), anchor);
            if (!(verdict instanceof SegmentVerdict.Valid valid)) {
                throw JournalException.foreign(
                        file, "not the chain of this identity: " + ((SegmentVerdict.Invalid) verdict).message());
            }
            chain = chain == null ? Chain.of(valid.segment()) : chain.extended(valid.segment());
        }
        if (chain == null) {
            throw JournalException.foreign(file, "the chain has no block");
        }
        return chain;
    }
}
