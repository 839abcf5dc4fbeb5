package io.omerta.protocol.money.statement;

import io.omerta.protocol.crypto.RecentlyUsed;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Struct;
import java.util.Map;
import java.util.Optional;

/**
 * One {@link Statement} object for each recently seen encoding. The key is all of its bytes, so a forgery shares nothing with the
 * original. Eviction costs time and changes no result. Its users must have one thread, hash function and signature scheme.
 */
public final class StatementTable {
    private final Map<ByteString, Statement> recent;

    StatementTable(int capacity) {
        this.recent = new RecentlyUsed<>(capacity);
    }

    /** Empty if the bytes are no statement. */
    public Optional<Statement> parse(ByteString bytes, StatementReader reader) {
        Statement known = recent.get(bytes);
        if (known != null) {
            return Optional.of(known);
        }
        Optional<Statement> parsed =
                reader.parse(bytes.toByteArray()).map(struct -> new Statement(bytes, struct, reader));
        parsed.ifPresent(statement -> recent.put(bytes, statement));
        return parsed;
    }

    /** A statement from a session. One that could not be parsed from the wire stays out of the table. */
    public Statement of(Struct struct, StatementReader reader) {
        ByteString bytes = ByteString.ofOwned(StatementReader.encode(struct));
        return parse(bytes, reader).orElseGet(() -> new Statement(bytes, struct, reader));
    }
}
