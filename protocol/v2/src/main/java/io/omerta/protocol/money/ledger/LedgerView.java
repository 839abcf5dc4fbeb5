package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The ledger as the parts see it that only read it. */
public interface LedgerView {
    /** The node's own account. */
    PeerId self();

    /** The balances and what is confirmed. Readers call only its queries. */
    Books books();

    StatementReader reader();

    HeldStatements held();

    /** Null if the lock is not held. */
    default @Nullable Held held(Hash lock) {
        return held().get(lock);
    }

    WaitingChains waiting();

    Absences absences();

    /** Empty if the bytes are no statement. Signatures are not verified. */
    Optional<Statement> parse(ByteString bytes);

    /** The last confirmed lock of an account, or the hash that its first lock names as the previous one. */
    default Hash lastConfirmed(PeerId account) {
        return books().lastCounted(account).orElseGet(() -> reader().beginning(account));
    }
}
