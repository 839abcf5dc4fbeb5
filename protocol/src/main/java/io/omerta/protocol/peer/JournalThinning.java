package io.omerta.protocol.peer;

import io.omerta.protocol.chain.PeerHead;
import io.omerta.protocol.host.LazyEntries;
import io.omerta.protocol.session.ChainArchiving;
import io.omerta.protocol.session.JournalCompaction;
import io.omerta.protocol.session.SessionHost;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * Compacts a journal, with memory for what is kept and little more: of ended sessions only the blocks are left. It assumes no restart, so
 * what a running peer has written since may follow the result.
 */
public final class JournalThinning {
    private static final long BATCH_BYTES = 8 << 20;

    /** Blocks that no decision reads, so that the archive alone may keep them. One of an unknown type stays in the journal. */
    private static final List<String> HISTORY = List.of(
            "MONEY_LOCK",
            "MONEY_PAID",
            "MONEY_CLOSED",
            "SESSION_ATTESTED",
            "CABAL_SILENCE",
            "LOCK_WITNESSED",
            "AUDIT_RECORD",
            PeerHead.TYPE_NAME);

    private final Peer.Setup setup;
    private final long batchBytes;

    /** @param setup of the peer, used by nobody else meanwhile */
    public JournalThinning(Peer.Setup setup) {
        this(setup, BATCH_BYTES);
    }

    JournalThinning(Peer.Setup setup, long batchBytes) {
        this.setup = setup;
        this.batchBytes = batchBytes;
    }

    /**
     * A journal from which the same peer is restored. It writes old blocks to the chain's archive, if there is one, and the result relies
     * on that.
     *
     * @param fits whether so many bytes of sessions may be in memory; if not, the remaining ones stay as they are
     * @throws IllegalArgumentException if the journal was written by a later version of the program
     */
    public List<byte[]> thinned(List<byte[]> journal, LongPredicate fits) {
        PeerJournal parts = PeerJournal.split(journal);
        EarlierSessions earlier = EarlierSessions.of(setup, parts);
        if (!earlier.dueClosings().isEmpty()) {
            List<byte[]> kept = thinned(EarlierSessions.replaying(setup), parts.earlierSessions(), fits);
            return new PeerJournal(kept, List.of(), parts.members()).joined();
        }
        List<byte[]> kept = thinned(Peer.replaying(setup, setup.transactions()), earlier.beforeThoseOf(parts), fits);
        return new PeerJournal(List.of(), kept, parts.members()).joined();
    }

    private List<byte[]> thinned(SessionHost.Setup host, List<byte[]> entries, LongPredicate fits) {
        List<byte[]> kept = new ArrayList<>();
        long keptBytes = 0;
        long newBytes = 0;
        for (int i = 0; i < entries.size(); i++) {
            byte[] entry = entries.get(i);
            kept.add(entry);
            newBytes += entry.length;
            // Each batch replays what is kept, so batches grow with it.
            if (newBytes >= Math.max(batchBytes, keptBytes / 2)) {
                kept = new ArrayList<>(compacted(host, kept));
                keptBytes = kept.stream().mapToLong(each -> each.length).sum();
                newBytes = 0;
            }
            if (!fits.test(keptBytes + newBytes)) {
                int next = i + 1;
                return LazyEntries.concat(kept, LazyEntries.of(entries.size() - next, k -> entries.get(next + k)));
            }
        }
        return newBytes == 0 ? kept : compacted(host, kept);
    }

    private static List<byte[]> compacted(SessionHost.Setup host, List<byte[]> sessions) {
        return ChainArchiving.archived(
                host, JournalCompaction.compacted(host, sessions), block -> !HISTORY.contains(block.type()));
    }
}
