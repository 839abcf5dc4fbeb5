package io.omerta.protocol.money.statement;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Where a host lets its nodes keep statements. The choice changes memory and time, never behaviour. */
public final class StatementStorage {
    /** Each node keeps its own copies on the heap. */
    public static final StatementStorage HEAP = in(HeapStatementStore::new);

    /** More than are on their way through a simulated network at one time. */
    private static final int SHARED_STATEMENTS = 4_096;

    private static final int PRIVATE_STATEMENTS = 16;

    private final @Nullable StatementTable shared;
    private final Supplier<StatementStore> stores;

    private StatementStorage(@Nullable StatementTable shared, Supplier<StatementStore> stores) {
        this.shared = shared;
        this.stores = stores;
    }

    /** For all nodes of one simulation: a statement is parsed, verified and kept once. */
    public static StatementStorage shared() {
        return new StatementStorage(new StatementTable(SHARED_STATEMENTS), HeapStatementStore::new);
    }

    /** Each start of a node takes an empty store from the supplier. */
    public static StatementStorage in(Supplier<StatementStore> stores) {
        return new StatementStorage(null, stores);
    }

    public boolean isShared() {
        return shared != null;
    }

    /** The table for a node that starts. */
    public StatementTable table() {
        return shared == null ? new StatementTable(PRIVATE_STATEMENTS) : shared;
    }

    public StatementStore newStore() {
        return stores.get();
    }
}
