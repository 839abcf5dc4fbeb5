package io.omerta.protocol.v3.exchange;

import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.function.Consumer;

/** The signed statements that a node holds. With each one it holds all that it names. */
public final class Archive {
    record Held(Statement statement, Key key) {
        Stored stored() {
            return new Stored(statement.struct(), key.rank());
        }
    }

    /** A row on disk: what was signed, without what a {@link Reader} works out. */
    record Stored(Struct struct, int rank) {
        Held held(Reader reader) {
            Statement statement = reader.read(struct, refusal -> {})
                    .orElseThrow(() -> new IllegalArgumentException(
                            "the store is damaged or of another network: a row is no statement of this one"));
            return new Held(statement, new Key(rank, statement.id()));
        }
    }

    private final Table<Hash, Held> held;
    private final Index index;

    public Archive(Store store, Reader reader) {
        this.held = store.history(
                "statements", Codec.HASH, Codec.of(Stored.class).map(row -> row.held(reader), Held::stored));
        this.index = new Index(store, reader.hasher());
    }

    public boolean holds(Hash id) {
        return held.get(id) != null;
    }

    /** @throws IllegalArgumentException if the node does not hold it */
    public Statement statement(Hash id) {
        return held(id).statement();
    }

    /** The {@link Key#rank} of a statement that the node holds. */
    public int rank(Hash id) {
        return held(id).key().rank();
    }

    /** Reads the whole history. */
    public void forEach(Consumer<Statement> action) {
        held.forEach(row -> action.accept(row.statement()));
    }

    /** Gives the ids of all statements but testimony, in the order of their {@link Key}s. */
    public void forEachInOrder(Consumer<Hash> action) {
        index.forEach(key -> {
            if (key.rank() > 0) {
                action.accept(key.id());
            }
        });
    }

    /** Equal at two nodes if and only if they have nothing to reconcile. */
    public Hash digest() {
        return index.digest(Range.ALL);
    }

    /** Testimony is reconciled only once {@link #setReconciled} says so. */
    public void add(Statement statement) {
        int highest = 0;
        for (Hash name : statement.names()) {
            highest = Math.max(highest, held(name).key().rank());
        }
        held.put(statement.id(), new Held(statement, Key.of(statement, highest)));
        if (statement.kind() != Kind.TESTIMONY) {
            setReconciled(statement.id(), true);
        }
    }

    public void setReconciled(Hash id, boolean isReconciled) {
        index.set(held(id).key(), isReconciled);
    }

    Index index() {
        return index;
    }

    private Held held(Hash id) {
        Held row = held.get(id);
        if (row == null) {
            throw new IllegalArgumentException("this node does not hold statement " + id);
        }
        return row;
    }
}
