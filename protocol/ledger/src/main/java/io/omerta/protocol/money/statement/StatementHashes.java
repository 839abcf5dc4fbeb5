package io.omerta.protocol.money.statement;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;

/** What is signed of each statement: what {@code HASH} and {@code SIGN} of protocol files give. */
final class StatementHashes {
    private static final HashDomain TUPLE = HashDomain.of("omerta.tuple");
    private static final HashDomain STATEMENT = HashDomain.of("omerta.statement");
    private static final Text LOCK = new Text("lock");
    private static final Text WITNESSED_LOCK = new Text("witnessed lock");
    private static final Text RECEIPT = new Text("receipt");
    private static final Text CLOSING = new Text("closing");
    private static final Text AWAY = new Text("away");
    private static final Text METER = new Text("meter");
    private static final Text COUNT = new Text("count");

    private final Hasher hasher;

    StatementHashes(Hasher hasher) {
        this.hasher = hasher;
    }

    /** By which a lock is known. */
    Hash id(Struct lock) {
        return hasher.hash(TUPLE, ValueList.of(lock));
    }

    /** What the first lock of an account names as the one before it. */
    Hash beginning(PeerId account) {
        return hasher.hash(TUPLE, ValueList.of(account));
    }

    Hash lock(Hash id) {
        return statement(LOCK, id);
    }

    Hash witnessedLock(Hash id) {
        return statement(WITNESSED_LOCK, id);
    }

    Hash receipt(Hash lock, Value total) {
        return statement(RECEIPT, lock, total);
    }

    Hash closing(Hash lock, Value total) {
        return statement(CLOSING, lock, total);
    }

    Hash away(Hash lock, Value limit, Value until, Value served, Value ahead) {
        return statement(AWAY, lock, limit, until, served, ahead);
    }

    Hash meter(Hash lock, Value total, Struct answered) {
        return statement(METER, lock, total, hasher.hash(TUPLE, ValueList.of(answered)));
    }

    Hash count(Hash lock, Value count) {
        return statement(COUNT, lock, count);
    }

    private Hash statement(Value... parts) {
        return hasher.hash(STATEMENT, ValueList.of(parts));
    }
}
