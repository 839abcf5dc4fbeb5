package io.omerta.protocol.v3.store;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.function.Function;

/** The keys or the rows of a table as bytes. Equal keys have equal bytes. A store in the heap never calls a codec. */
public interface Codec<T> {
    Codec<Hash> HASH = of(Hash.class);
    Codec<PeerId> PEER = of(PeerId.class);
    Codec<Long> LONG = of(Long.class);
    Codec<Boolean> FLAG = of(Boolean.class);
    Codec<String> TEXT = of(String.class);

    byte[] encode(T item);

    /** Differs between two codecs whose bytes mean different things, so that a store can tell what another version has written. */
    String shape();

    /** @throws IllegalArgumentException if the bytes are not those of a {@code T} */
    T decode(byte[] bytes);

    /**
     * For an integer, boolean, string, enum or protocol value, a record of these and of lists, or a sealed interface of records. The
     * bytes follow the declaration: to change a record's components, a constant or a case changes the {@link #shape}.
     */
    static <T> Codec<T> of(Class<T> type) {
        return new DerivedCodec<>(type, false);
    }

    static <T> Codec<List<T>> listOf(Class<T> type) {
        return new DerivedCodec<>(type, true);
    }

    /** How earlier releases wrote the rows of this codec's table. */
    default List<Codec<T>> earlier() {
        return List.of();
    }

    /**
     * For a table whose rows a release changes: a store on disk converts them when it first opens the table. Apply it last.
     *
     * @param earlier one codec for each shape that a release has written, {@linkplain #map mapped} to today's rows
     */
    default Codec<T> replacing(List<Codec<T>> earlier) {
        Codec<T> today = this;
        return new Codec<>() {
            @Override
            public byte[] encode(T item) {
                return today.encode(item);
            }

            @Override
            public String shape() {
                return today.shape();
            }

            @Override
            public T decode(byte[] bytes) {
                return today.decode(bytes);
            }

            @Override
            public List<Codec<T>> earlier() {
                return earlier;
            }
        };
    }

    /** For a type that is stored as a {@code T}. */
    default <U> Codec<U> map(Function<T, U> read, Function<U, T> write) {
        Codec<T> stored = this;
        return new Codec<>() {
            @Override
            public byte[] encode(U item) {
                return stored.encode(write.apply(item));
            }

            @Override
            public String shape() {
                return stored.shape();
            }

            @Override
            public U decode(byte[] bytes) {
                return read.apply(stored.decode(bytes));
            }
        };
    }
}
