package io.omerta.protocol.peer;

import io.omerta.protocol.host.LazyEntries;
import io.omerta.protocol.session.JournalCompaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Drops the inputs of ended sessions from the beginning of a journal, with memory for what is kept and little more. Unlike {@link
 * Peer#compacted} it takes no restart for granted: what a running peer has written since may follow the result.
 */
public final class JournalThinning {
    private static final long BATCH_BYTES = 8 << 20;

    private final Peer.Setup setup;
    private final long batchBytes;
    private final List<byte[]> others = new ArrayList<>();
    private List<byte[]> sessions = new ArrayList<>();

    /** The last entry of the member list, which replaces the earlier ones. */
    private List<byte[]> members = List.of();

    private long otherBytes;
    private long keptBytes;
    private long newBytes;

    /** @param setup of the peer, used by nobody else meanwhile */
    public JournalThinning(Peer.Setup setup) {
        this(setup, BATCH_BYTES);
    }

    JournalThinning(Peer.Setup setup, long batchBytes) {
        this.setup = setup;
        this.batchBytes = batchBytes;
    }

    /**
     * Takes the next entry.
     *
     * @throws IllegalArgumentException if it was written by a later version of the program
     */
    public void add(byte[] entry) {
        if (PeerJournal.Part.MEMBERS.wrote(entry)) {
            members = List.of(entry);
            return;
        }
        List<byte[]> ofSession = PeerJournal.split(List.of(entry)).sessions();
        if (ofSession.isEmpty()) {
            others.add(entry);
            otherBytes += entry.length;
            return;
        }
        sessions.addAll(ofSession);
        newBytes += entry.length;
        // What is kept is taken again each time: so not before half as much has come.
        if (newBytes >= Math.max(batchBytes, keptBytes / 2)) {
            thin();
        }
    }

    /**
     * Thins a whole journal. Entries of money are not copied: if they are lazy, they take no memory.
     *
     * @param held is told {@link #heldBytes} as it changes, and may throw to give up
     */
    public List<byte[]> thinned(List<byte[]> journal, LongConsumer held) {
        for (byte[] entry : journal) {
            if (!PeerJournal.Part.MONEY.wrote(entry)) {
                add(entry);
                held.accept(heldBytes());
            }
        }
        return LazyEntries.concat(entries(), LazyEntries.filter(journal, PeerJournal.Part.MONEY::wrote));
    }

    private void thin() {
        sessions = JournalCompaction.compacted(new Peer(setup, PeerObserver.none()).sessionSetup(), sessions);
        keptBytes = sessions.stream().mapToLong(entry -> entry.length).sum();
        newBytes = 0;
    }

    /** Length of the entries that it holds now. */
    public long heldBytes() {
        return otherBytes + keptBytes + newBytes;
    }

    /** What stands for all entries so far. */
    public List<byte[]> entries() {
        if (newBytes > 0) {
            thin();
        }
        List<byte[]> entries = new ArrayList<>(others);
        entries.addAll(members);
        sessions.forEach(entry -> entries.add(PeerJournal.Part.SESSIONS.entry(entry)));
        return entries;
    }
}
