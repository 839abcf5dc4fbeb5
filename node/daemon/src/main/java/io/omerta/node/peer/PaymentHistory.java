package io.omerta.node.peer;

import io.omerta.node.store.ChainArchive;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What a node's own chain says that it has locked, earned and spent. Reads the archive once, and afterwards only new blocks. */
public final class PaymentHistory {
    /** Each lock counts once in a sum. */
    public record Totals(List<Struct> locks, long earnedMicros, Map<Hash, Long> spentMicrosByLock) {
        public long spentMicros() {
            return sum(spentMicrosByLock);
        }
    }

    private final List<Struct> locks = new ArrayList<>();
    private final Map<Hash, Long> earned = new TreeMap<>();
    private final Map<Hash, Long> spent = new TreeMap<>();

    /** Null until a chain was read without a loss. */
    private @Nullable Chain read;

    public synchronized Totals of(Chain chain) {
        if (read != null && read.height() >= chain.linkedHeight() && chain.contains(read.checkpoint())) {
            chain.heldFrom(read.height() + 1).forEach(this::add);
        } else {
            locks.clear();
            earned.clear();
            spent.clear();
            chain.history().forEach(this::add);
        }
        read = ChainArchive.warning(chain).isEmpty() ? chain : null;
        return new Totals(List.copyOf(locks), sum(earned), new TreeMap<>(spent));
    }

    private void add(Block block) {
        switch (block.type()) {
            case "MONEY_LOCK" -> locks.add(
                    (Struct) Objects.requireNonNull(block.body().get("lock")));
            case "MONEY_CLOSED" -> addClosing(block, earned);
            case "MONEY_PAID" -> addClosing(block, spent);
            default -> {}
        }
    }

    private static void addClosing(Block block, Map<Hash, Long> totals) {
        if (block.body().get("closing") instanceof Struct closing
                && closing.get("lock") instanceof Hash lock
                && closing.get("total") instanceof Value.Int total) {
            totals.put(lock, total.value());
        }
    }

    private static long sum(Map<Hash, Long> totals) {
        return totals.values().stream().mapToLong(Long::longValue).sum();
    }
}
