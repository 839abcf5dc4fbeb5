package io.omerta.protocol.money.statement;

import io.omerta.protocol.wire.ByteString;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Keeps references to statements, so simulated nodes share their bytes. Handles are never negative. */
public final class HeapStatementStore implements StatementStore {
    private final List<ByteString> slots = new ArrayList<>();
    private final BitSet free = new BitSet();

    @Override
    public long put(ByteString statement) {
        int slot = free.length() - 1;
        if (slot < 0) {
            slots.add(statement);
            return slots.size() - 1L;
        }
        free.clear(slot);
        slots.set(slot, statement);
        return slot;
    }

    @Override
    public ByteString get(long handle) {
        return slots.get((int) handle);
    }

    @Override
    public void release(long handle) {
        slots.set((int) handle, ByteString.EMPTY);
        free.set((int) handle);
    }
}
