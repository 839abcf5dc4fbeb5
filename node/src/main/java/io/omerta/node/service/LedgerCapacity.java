package io.omerta.node.service;

import io.omerta.protocol.peer.Peer;
import java.util.Locale;
import java.util.Optional;

/**
 * How close the ledger is to the size that a node's heap supports. The ledger may take half of the heap; chains, queues and journal
 * compaction need the rest.
 */
record LedgerCapacity(long locks, long accounts, long heapBytes) {
    private static final long BYTES_PER_LOCK = 1_000;
    private static final long BYTES_PER_ACCOUNT = 1_000;
    private static final double WARNING_SHARE = 0.8;

    static LedgerCapacity of(Peer peer) {
        long heapBytes = Runtime.getRuntime().maxMemory();
        return peer.money()
                .map(money -> new LedgerCapacity(
                        money.heldLocks(), money.books().accounts().count(), heapBytes))
                .orElse(new LedgerCapacity(0, 0, heapBytes));
    }

    /** 1 at the supported size. */
    double usedShare() {
        return (locks * BYTES_PER_LOCK + accounts * BYTES_PER_ACCOUNT) / (heapBytes / 2.0);
    }

    Optional<String> warning() {
        if (usedShare() < WARNING_SHARE) {
            return Optional.empty();
        }
        long heapMib = heapBytes >> 20;
        return Optional.of(String.format(
                Locale.ROOT,
                "the ledger holds %,d locks and %,d accounts, %.0f %% of what a heap of %d MiB supports; restart the node with OMERTA_JAVA_OPTS=-Xmx%dm",
                locks,
                accounts,
                100 * usedShare(),
                heapMib,
                heapMib * (long) Math.ceil(2 * usedShare())));
    }
}
