package io.omerta.protocol.chain;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.TypedCodec;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apiguardian.api.API;

/** Carries records of one type over the wire: one byte string per record, bounded, and of the declared type throughout. */
@API(status = API.Status.STABLE)
public final class RecordCodec<T> {
    private final TypeDescriptor.StructOf type;
    private final int bytesMax;
    private final TypedCodec codec;
    private final Function<T, Struct> write;
    private final Function<List<Value>, T> read;

    /**
     * @param type of the struct that stands for a record
     * @param bytesMax longest encoding that is read; longer input is refused before any of it is looked at
     * @param write the struct of a record
     * @param read the record of a struct's values, which are of the declared types; throws IllegalArgumentException if the
     *     values break a rule that the types do not express
     */
    public RecordCodec(
            TypeDescriptor.StructOf type, int bytesMax, Function<T, Struct> write, Function<List<Value>, T> read) {
        this.type = type;
        this.bytesMax = bytesMax;
        this.codec = new TypedCodec(type.notation(), type);
        this.write = write;
        this.read = read;
    }

    /** The type of the struct that stands for a record. */
    public TypeDescriptor.StructOf type() {
        return type;
    }

    /** The struct that stands for a record, for use inside another. */
    public Struct toStruct(T record) {
        return write.apply(record);
    }

    /**
     * The record that a struct stands for.
     *
     * @throws IllegalArgumentException if it breaks a rule
     */
    public T fromStruct(Value struct) {
        return read.apply(((Struct) struct).values());
    }

    /** Like {@link #fromStruct}, for each element of a list. */
    public List<T> fromStructs(Value list) {
        ValueList structs = (ValueList) list;
        List<T> records = new ArrayList<>(structs.size());
        for (int i = 0; i < structs.size(); i++) {
            records.add(fromStruct(structs.get(i)));
        }
        return records;
    }

    public byte[] encode(T record) {
        return codec.encode(write.apply(record));
    }

    private record Written<T>(RecordCodec<T> codec, T record, byte[] bytes) implements Parcel {
        @Override
        public int length() {
            return bytes.length;
        }
    }

    /**
     * The encoding of a record with the record itself, which a receiver in the same thread need not read.
     *
     * @param record immutable, and of the declared type by its construction
     */
    public Parcel parcel(T record) {
        return new Written<>(this, record, CanonicalEncoder.encode(write.apply(record)));
    }

    /** Like {@link #parse(byte[])}. */
    @SuppressWarnings("unchecked") // this codec has written it
    public Parsed<T> parse(Parcel input) {
        return input instanceof Written<?> written && written.codec == this && written.length() <= bytesMax
                ? new Parsed.Read<>((T) written.record)
                : parse(input.bytes());
    }

    /** Reads a record. Never throws. */
    public Parsed<T> parse(byte[] input) {
        return input.length > bytesMax ? tooLong(input.length) : read(codec.decode(input));
    }

    /** Like {@link #parse(byte[])}. */
    public Parsed<T> parse(ByteString input) {
        return input.length() > bytesMax ? tooLong(input.length()) : read(codec.decode(input));
    }

    private Parsed<T> tooLong(int bytes) {
        return new Parsed.Unreadable<>(type.notation() + ": " + bytes + " bytes, at most " + bytesMax + " allowed");
    }

    private Parsed<T> read(Decoded decoded) {
        if (decoded instanceof Decoded.Refused refused) {
            return new Parsed.Unreadable<>(refused.message());
        }
        try {
            return new Parsed.Read<>(fromStruct(((Decoded.Accepted) decoded).value()));
        } catch (IllegalArgumentException broken) {
            return new Parsed.Unreadable<>(type.notation() + ": " + broken.getMessage());
        }
    }
}
