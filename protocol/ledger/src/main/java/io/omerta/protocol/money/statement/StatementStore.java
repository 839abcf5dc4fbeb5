package io.omerta.protocol.money.statement;

import io.omerta.protocol.wire.ByteString;

/** The bytes of the statements that one node holds. It need not be durable: a restart fills a new one from the journal. */
public interface StatementStore {
    /** Stores a statement and returns its handle. */
    long put(ByteString statement);

    /** The statement of a handle that was not released. */
    ByteString get(long handle);

    /** Frees a statement's space. Its handle may be given out again. */
    void release(long handle);
}
