package io.omerta.protocol.v3.exchange;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The signed statements that a node holds. With each one it holds all that it names. */
public final class Archive {
    /** The name of the table that holds them by their ids. All other tables of the ledger follow from it. */
    public static final String TABLE = "statements";

    /** A row of that table on disk: what was signed, and its {@link Key#rank}. Later versions must be able to read it. */
    public record Stored(ByteString bytes, int rank) {
        public static final Codec<Stored> CODEC = Codec.of(Stored.class);
    }

    /** Most reads ask only whether a statement is held, or for its rank. So one from the disk is parsed only when it is needed. */
    private static final class Held {
        final int rank;
        private final @Nullable ByteString bytes;
        private @Nullable Statement statement;

        Held(Statement statement, int rank) {
            this.rank = rank;
            this.bytes = null;
            this.statement = statement;
        }

        Held(Stored row) {
            this.rank = row.rank();
            this.bytes = row.bytes();
        }

        Stored stored() {
            return new Stored(bytes == null ? requireNonNull(statement).bytes() : bytes, rank);
        }

        Statement statement(Reader reader) {
            if (statement == null) {
                statement = reader.read(requireNonNull(bytes), refusal -> {})
                        .orElseThrow(() -> new IllegalArgumentException(
                                "the store is damaged or of another network: a row is no statement of this one"));
            }
            return statement;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Held that
                    && rank == that.rank
                    && (bytes == null && that.bytes == null
                            ? Objects.equals(statement, that.statement)
                            : stored().equals(that.stored()));
        }

        @Override
        public int hashCode() {
            return rank;
        }
    }

    private final Reader reader;
    private final Table<Hash, Held> held;
    private final Index index;

    public Archive(Store store, Reader reader) {
        this.reader = reader;
        this.held = store.history(TABLE, Codec.HASH, Stored.CODEC.map(Held::new, Held::stored));
        this.index = new Index(store, reader.hasher());
    }

    public boolean holds(Hash id) {
        return held.get(id) != null;
    }

    /** @throws IllegalArgumentException if the node does not hold it */
    public Statement statement(Hash id) {
        return held(id).statement(reader);
    }

    /** The {@link Key#rank} of a statement that the node holds. */
    public int rank(Hash id) {
        return held(id).rank;
    }

    /** Reads the whole history. */
    public void forEach(Consumer<Statement> action) {
        held.forEach(row -> action.accept(row.statement(reader)));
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

    /** Archives with equal keys hold the same statements. Unlike a {@link #digest}, it updates no Merkle tree. */
    public Object likeness() {
        return held.likeness();
    }

    /** Testimony is reconciled only once {@link #setReconciled} says so. */
    public void add(Statement statement) {
        int highest = 0;
        for (Hash name : statement.names()) {
            highest = Math.max(highest, held(name).rank);
        }
        held.put(statement.id(), new Held(statement, Key.of(statement, highest).rank()));
        if (statement.kind() != Kind.TESTIMONY) {
            setReconciled(statement.id(), true);
        }
    }

    /** Anything but testimony always is. */
    public void setReconciled(Hash id, boolean isReconciled) {
        int rank = rank(id);
        index.set(new Key(rank, id), isReconciled || rank > 0);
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
