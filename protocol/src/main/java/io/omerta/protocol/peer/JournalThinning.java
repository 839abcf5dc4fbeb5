package io.omerta.protocol.peer;

import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.LazyEntries;
import io.omerta.protocol.host.NoEffects;
import io.omerta.protocol.session.ChainArchiving;
import io.omerta.protocol.session.JournalCompaction;
import io.omerta.protocol.session.SessionHost;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * Compacts everything in a journal but the ledger, with memory for what is kept and little more. Unlike {@link Peer#compacted} it
 * assumes no restart: what a running peer has written since may follow the result. {@link V2Snapshot} does the same for the ledger.
 */
public final class JournalThinning {
    private static final long BATCH_BYTES = 8 << 20;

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

    /** The ledger's entries, unchanged and not copied. */
    public static List<byte[]> ledgerOf(List<byte[]> journal) {
        return LazyEntries.filter(journal, PeerJournal.Part.MONEY::wrote);
    }

    /**
     * The other entries, without the inputs of ended sessions and without expired gossip. Under protocol v2 it writes old
     * blocks to the chain's archive, and the result relies on that.
     *
     * @param fits whether so many bytes of sessions may be in memory; if not, the remaining ones stay as they are
     * @throws IllegalArgumentException if the journal was written by a later version of the program
     */
    public List<byte[]> withoutLedger(List<byte[]> journal, long nowNanos, LongPredicate fits) {
        PeerJournal parts = PeerJournal.split(journal);
        return new PeerJournal(
                        sessions(parts.sessions(), fits),
                        gossip(parts.gossip(), nowNanos),
                        SeenHead.withoutTheMiddle(parts.heads()),
                        KeptBeacons.latest(parts.beacons()),
                        List.of(),
                        parts.raisedVersions(),
                        parts.members())
                .joined();
    }

    /** Not taken from the running peer, which also holds the proofs that its quota has kept out of the journal. */
    private List<byte[]> gossip(List<byte[]> entries, long nowNanos) {
        Peer peer = new Peer(setup, PeerObserver.none());
        peer.on(nowNanos, new Input.Start(LazyEntries.map(entries, PeerJournal.Part.GOSSIP::entry)), new NoEffects());
        return peer.gossip().checkpoint();
    }

    private List<byte[]> sessions(List<byte[]> entries, LongPredicate fits) {
        List<byte[]> kept = new ArrayList<>();
        long keptBytes = 0;
        long newBytes = 0;
        for (int i = 0; i < entries.size(); i++) {
            byte[] entry = entries.get(i);
            kept.add(entry);
            newBytes += entry.length;
            // Each batch replays what is kept, so batches grow with it.
            if (newBytes >= Math.max(batchBytes, keptBytes / 2)) {
                kept = new ArrayList<>(compacted(kept));
                keptBytes = kept.stream().mapToLong(each -> each.length).sum();
                newBytes = 0;
            }
            if (!fits.test(keptBytes + newBytes)) {
                int next = i + 1;
                return LazyEntries.concat(kept, LazyEntries.of(entries.size() - next, k -> entries.get(next + k)));
            }
        }
        return newBytes == 0 ? kept : compacted(kept);
    }

    private List<byte[]> compacted(List<byte[]> sessions) {
        List<byte[]> compacted = JournalCompaction.compacted(sessionSetup(), sessions);
        return setup.money().isEmpty()
                ? compacted
                : ChainArchiving.archived(
                        sessionSetup(), compacted, chain -> new NeededBlocks(setup.identity(), chain));
    }

    private SessionHost.Setup sessionSetup() {
        return new Peer(setup, PeerObserver.none()).sessionSetup();
    }
}
