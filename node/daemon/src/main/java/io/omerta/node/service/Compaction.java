package io.omerta.node.service;

import io.omerta.node.peer.LivePeer;
import io.omerta.node.store.ShrinkingJournal;
import io.omerta.protocol.host.LazyEntries;
import io.omerta.protocol.peer.JournalThinning;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.V2Snapshot;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One compaction of a running peer's journal. The peer pauses for {@link #begin}, which writes the ledger's checkpoint. It goes on during
 * {@link #finish}, which verifies the checkpoint, thins the other entries and replaces the journal.
 */
final class Compaction implements AutoCloseable {
    /** The checkpoint does not replay to the ledger from which it was taken. */
    static final class MismatchException extends RuntimeException {
        private static final long serialVersionUID = 1;

        MismatchException(String difference) {
            super(difference);
        }
    }

    /** Thinning takes several times as much memory as the kept sessions are long. */
    private static final int HEAP_PARTS = 8;

    private final ShrinkingJournal.Draft draft;
    private final long nowNanos;
    private @Nullable V2Snapshot ledger;
    private boolean hasHeapToVerify;
    private boolean lacksHeapToThin;

    private Compaction(ShrinkingJournal.Draft draft, long nowNanos) {
        this.draft = draft;
        this.nowNanos = nowNanos;
    }

    /**
     * To be called between two inputs, when the journal holds all that the peer has written.
     *
     * @param keepsLedger whether the ledger's entries stay as they are
     */
    static Compaction begin(ShrinkingJournal.Draft draft, Peer peer, boolean keepsLedger) {
        Compaction compaction = new Compaction(draft, 1_000_000 * LivePeer.writtenMillis(peer));
        try {
            if (!keepsLedger && peer.money().isPresent()) {
                compaction.ledger = V2Snapshot.take(peer, draft::add);
                compaction.hasHeapToVerify = LedgerCapacity.of(peer).fitsTwice();
            }
            return compaction;
        } catch (RuntimeException e) {
            draft.close();
            throw e;
        }
    }

    /**
     * Replaces the journal, or throws and leaves it as it is.
     *
     * @param setup of the peer, used by no other thread
     * @param isCancelled is asked for each entry that is read
     */
    void finish(Peer.Setup setup, BooleanSupplier isCancelled) {
        List<byte[]> replaced = until(isCancelled, draft.replaced());
        if (ledger == null) {
            draft.add(JournalThinning.ledgerOf(replaced));
        } else if (hasHeapToVerify) {
            ledger.differenceFrom(setup, until(isCancelled, draft.written())).ifPresent(difference -> {
                throw new MismatchException(difference);
            });
        }
        draft.add(new JournalThinning(setup).withoutLedger(replaced, nowNanos, this::hasHeapFor));
        draft.commit();
    }

    private static List<byte[]> until(BooleanSupplier isCancelled, List<byte[]> entries) {
        return LazyEntries.map(entries, entry -> {
            if (isCancelled.getAsBoolean()) {
                throw new CancellationException();
            }
            return entry;
        });
    }

    private boolean hasHeapFor(long sessionBytes) {
        lacksHeapToThin |= sessionBytes > Runtime.getRuntime().maxMemory() / HEAP_PARTS;
        return !lacksHeapToThin;
    }

    /** What a finished compaction has had to leave in the journal. */
    Optional<String> warning() {
        long heapMib = Runtime.getRuntime().maxMemory() >> 20;
        return lacksHeapToThin
                ? Optional.of(
                        "the journal keeps ended sessions, because the open ones and the node's chain take more than "
                                + heapMib / HEAP_PARTS
                                + " MiB; if that lasts, restart the node with OMERTA_JAVA_OPTS=-Xmx" + 4 * heapMib
                                + "m")
                : Optional.empty();
    }

    @Override
    public void close() {
        draft.close();
    }
}
