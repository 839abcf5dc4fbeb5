package io.omerta.node.service;

import io.omerta.node.ops.EventLog;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.ShrinkingJournal;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Keeps the journal of a node so short that the next start has memory for it. */
final class JournalCare implements ShrinkingJournal.Listener {
    /** Compacting takes some times as much memory as what is kept is long. */
    private static final int HEAP_PARTS = 8;

    /** More than the largest supported ledger needs. A longer journal is compacted whatever the configuration says. */
    private static final long LONG_BYTES = 1_200L << 20;

    private final Supplier<LivePeer.Self> self;
    private final long bytesMax;
    private final EventLog log;

    /** @param self gives the peer with a verifier of its own each time, for use on another thread */
    JournalCare(Supplier<LivePeer.Self> self, long bytesMax, EventLog log) {
        this.self = self;
        this.bytesMax = Math.min(bytesMax, LONG_BYTES);
        this.log = log;
    }

    /** Drops all that has ended if the journal is long, and gives one that drops ended sessions while the node runs. */
    ShrinkingJournal begin(FileJournal journal) {
        long before = journal.bytes();
        if (before > bytesMax) {
            log.info("compacting the journal", "bytes", "" + before);
            journal.replace(self.get().compacted(thinned(journal.snapshot(), Long.MAX_VALUE)));
            shortened(before, journal.bytes());
        }
        return new ShrinkingJournal(
                journal, bytesMax, snapshot -> thinned(snapshot, spareBytes()), JournalCare::inBackground, this);
    }

    private static long spareBytes() {
        return Runtime.getRuntime().maxMemory() / HEAP_PARTS;
    }

    /** @param heldBytesMax a node that runs does not risk its memory for this */
    private List<byte[]> thinned(FileJournal.Snapshot snapshot, long heldBytesMax) {
        return self.get().thinning().thinned(snapshot.entries(), heldBytes -> {
            if (heldBytes > heldBytesMax) {
                throw new IllegalStateException("more than " + (heldBytesMax >> 20) + " MiB of it are in use at once; "
                        + "restart the node soon, with OMERTA_JAVA_OPTS=-Xmx"
                        + (4 * Runtime.getRuntime().maxMemory() >> 20) + "m");
            }
        });
    }

    private static void inBackground(Runnable task) {
        Thread thread = new Thread(task, "journal shrinks");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void shortened(long fromBytes, long toBytes) {
        log.info("journal compacted", "from bytes", "" + fromBytes, "to bytes", "" + toBytes);
        warning(toBytes).ifPresent(log::warn);
    }

    /** Asks for a restart in time, because only a start drops expired statements. */
    static Optional<String> warning(long journalBytes) {
        return journalBytes <= LONG_BYTES
                ? Optional.empty()
                : Optional.of("the journal has " + (journalBytes >> 20) + " MiB, and the node stops at "
                        + (ShrinkingJournal.FULL_BYTES >> 20)
                        + " MiB; restart it before then to drop expired statements");
    }

    @Override
    public void failed(Throwable cause) {
        log.warn("the journal cannot be compacted, and goes on as it is", "why", String.valueOf(cause.getMessage()));
    }
}
