package io.omerta.node.ledger;

import io.omerta.node.store.ShrinkingJournal;
import io.omerta.protocol.host.LazyEntries;
import io.omerta.protocol.peer.JournalThinning;
import io.omerta.protocol.peer.Peer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/** One compaction of a running peer's journal. The peer goes on meanwhile. */
final class Compaction implements AutoCloseable {
    /** Thinning takes several times as much memory as the kept sessions are long. */
    private static final int HEAP_PARTS = 8;

    private final ShrinkingJournal.Draft draft;

    private boolean lacksHeapToThin;

    /** @param draft begun between two inputs, when the journal holds all that the peer has written */
    Compaction(ShrinkingJournal.Draft draft) {
        this.draft = draft;
    }

    /**
     * Replaces the journal, or throws and leaves it as it is.
     *
     * @param setup of the peer, used by no other thread
     * @param isCancelled is asked for each entry that is read
     */
    void finish(Peer.Setup setup, BooleanSupplier isCancelled) {
        draft.add(new JournalThinning(setup).thinned(until(isCancelled, draft.replaced()), this::hasHeapFor));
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
