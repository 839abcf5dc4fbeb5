package io.omerta.node.store;

import io.omerta.protocol.money.statement.StatementStorage;
import io.omerta.protocol.money.statement.StatementStore;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The statement stores that are opened for one purpose. Closing them frees their disk space without waiting for a garbage collection. */
public final class ScratchFiles implements AutoCloseable {
    private final List<FileStatementStore> open = new CopyOnWriteArrayList<>();

    /** The same storage, with files that are closed with this object. */
    public StatementStorage track(StatementStorage storage) {
        return StatementStorage.in(() -> {
            StatementStore store = storage.newStore();
            if (store instanceof FileStatementStore file) {
                open.add(file);
            }
            return store;
        });
    }

    @Override
    public void close() {
        open.forEach(FileStatementStore::close);
        open.clear();
    }
}
