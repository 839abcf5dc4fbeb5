package io.omerta.protocol.wire;

import java.util.ArrayList;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes values of one declared type. What is accepted is canonical, and of that type in every part. */
@API(status = API.Status.STABLE)
public final class TypedCodec {
    private final String root;
    private final TypeDescriptor type;
    private final CanonicalDecoder decoder;

    /**
     * @param root what the value is called in messages about it, such as "payload"
     * @param type what it must be
     */
    public TypedCodec(String root, TypeDescriptor type) {
        this.root = root;
        this.type = type;
        this.decoder = decoderOf(List.of(type));
    }

    /** A decoder that expects all structs within some types. */
    public static CanonicalDecoder decoderOf(List<? extends TypeDescriptor> types) {
        List<StructShape> shapes = new ArrayList<>();
        types.forEach(type -> collectShapes(type, shapes));
        return new CanonicalDecoder(shapes);
    }

    /** The first place where a value is not of the type, or null if it is. */
    @SuppressWarnings("ReferenceEquality") // an equal type is merely checked again
    public @Nullable Mismatch check(Value value) {
        return value instanceof Struct struct && struct.checkedAs == type ? null : checkParts(value);
    }

    private @Nullable Mismatch checkParts(Value value) {
        Mismatch mismatch = TypeCheck.check(type, value);
        return mismatch == null ? null : mismatch.within(root);
    }

    /**
     * The struct of values that are of the types of its fields by the way they were made, so that {@link #check} need not look at them.
     *
     * @param values owned by the result from now on
     * @throws IllegalArgumentException if the struct would exceed {@link Limits}
     */
    public Struct ofTyped(Value[] values) {
        TypeDescriptor.StructOf declared = (TypeDescriptor.StructOf) type;
        Struct struct = new Struct(declared.shape(), values);
        struct.checkedAs = declared;
        return struct;
    }

    /** @throws IllegalArgumentException if the value is not of the type */
    public byte[] encode(Value value) {
        Mismatch mismatch = check(value);
        if (mismatch != null) {
            throw new IllegalArgumentException(mismatch.message());
        }
        return CanonicalEncoder.encode(value);
    }

    /** Reads a value of the type. Never throws. */
    public Decoded decode(byte[] input) {
        Decoded decoded = decoder.decode(input);
        if (decoded instanceof Decoded.Accepted accepted) {
            Mismatch mismatch = check(accepted.value());
            return mismatch == null ? decoded : new Decoded.Mistyped(mismatch);
        }
        return decoded;
    }

    /** Like {@link #decode(byte[])}. */
    public Decoded decode(ByteString input) {
        return decode(input.octets());
    }

    private static void collectShapes(TypeDescriptor type, List<StructShape> shapes) {
        if (type instanceof TypeDescriptor.OptionalOf optional) {
            collectShapes(optional.type(), shapes);
        } else if (type instanceof TypeDescriptor.ListOf list) {
            collectShapes(list.element(), shapes);
        } else if (type instanceof TypeDescriptor.MapOf map) {
            collectShapes(map.key(), shapes);
            collectShapes(map.value(), shapes);
        } else if (type instanceof TypeDescriptor.StructOf struct && !shapes.contains(struct.shape())) {
            shapes.add(struct.shape());
            struct.types().forEach(field -> collectShapes(field, shapes));
        }
    }
}
