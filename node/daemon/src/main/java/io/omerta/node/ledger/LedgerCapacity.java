package io.omerta.node.ledger;

import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.v3.node.UnsealedSlots;
import java.util.Locale;
import java.util.Optional;

/**
 * How close the ledger is to the size that a node's heap supports. The ledger may take half of the heap; chains, queues and journal
 * compaction need the rest.
 *
 * @param unsealed slots, which are on the disk and have a limit of their own
 */
public record LedgerCapacity(long locks, long accounts, long unsealed, long heapBytes) {
    /** A session takes 2.4 kB of the journal's 2 GiB, and the journal may double between compactions. */
    private static final double LOCKS_MAX = 400_000;

    private static final long BYTES_PER_LOCK = 2_300;

    private static final long BYTES_PER_ACCOUNT = 1_000;

    private static final double WARNING_SHARE = 0.8;

    public static LedgerCapacity of(Peer peer) {
        PeerLedger ledger = peer.ledger();
        return new LedgerCapacity(
                ledger.heldLocks(),
                ledger.accounts().count(),
                ledger.node().history().slots().unsealed().size(),
                Runtime.getRuntime().maxMemory());
    }

    /** 1 at the supported size. */
    public double usedShare() {
        return Math.max(Math.max(heapShare(), backlogShare()), locks / LOCKS_MAX);
    }

    private double backlogShare() {
        return (double) unsealed / UnsealedSlots.SLOTS_MAX;
    }

    private double heapShare() {
        return (locks * BYTES_PER_LOCK + accounts * BYTES_PER_ACCOUNT) / (heapBytes / 2.0);
    }

    public Optional<String> warning() {
        if (usedShare() < WARNING_SHARE) {
            return Optional.empty();
        }
        if (backlogShare() >= WARNING_SHARE) {
            return Optional.of(UnsealedSlots.advice(unsealed));
        }
        if (heapShare() < WARNING_SHARE) {
            return Optional.of(String.format(
                    Locale.ROOT,
                    "the ledger holds %,d of the %,.0f locks that a journal supports; members must make fewer payments and longer rentals, or found a new network with a shorter grace period (\"omerta node create --grace DAYS\")",
                    locks,
                    LOCKS_MAX));
        }
        long heapMib = heapBytes >> 20;
        return Optional.of(String.format(
                Locale.ROOT,
                "the ledger holds %,d locks and %,d accounts, %.0f %% of what a heap of %d MiB supports; restart the node with OMERTA_JAVA_OPTS=-Xmx%dm",
                locks,
                accounts,
                100 * heapShare(),
                heapMib,
                heapMib * (long) Math.ceil(2 * heapShare())));
    }
}
