package io.omerta.protocol.wire;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** An instance of a struct, message or block: values for the fields of a shape. */
@API(status = API.Status.STABLE)
public final class Struct extends Value {
    private final StructShape shape;
    final Value[] values;

    /** A type that it was found to be of: votes and results go into message after message. */
    TypeDescriptor.@Nullable StructOf checkedAs;

    /** Its {@link Sketch}; 0 until that is asked for. */
    int sketch;

    /** @param values one for each field; owned by this value from now on */
    Struct(StructShape shape, Value[] values) {
        super(Kind.STRUCT, shape.encodedBytes(), values);
        if (values.length != shape.fields.length) {
            throw new IllegalArgumentException(shape.name() + " has " + shape.fields.length + " fields, but "
                    + values.length + " values were given");
        }
        this.shape = shape;
        this.values = values;
    }

    /** A struct that was read, and is thus known to be within the limits; see {@link #encodedBytes} and {@link #depth}. */
    Struct(StructShape shape, Value[] values, int encodedBytes, int depth) {
        super(Kind.STRUCT, encodedBytes, depth);
        this.shape = shape;
        this.values = values;
    }

    /**
     * @param values in the order of the shape's fields
     * @throws IllegalArgumentException if there is not one value for each field or the struct would exceed {@link
     *     Limits}
     */
    public static Struct of(StructShape shape, List<? extends Value> values) {
        return new Struct(shape, values.toArray(Value[]::new));
    }

    /** Like {@link #of(StructShape, List)}. */
    public static Struct of(StructShape shape, Value... values) {
        return new Struct(shape, values.clone());
    }

    /**
     * Like {@link #of(StructShape, List)}, but without a copy.
     *
     * @param values owned by this value from now on
     */
    public static Struct ofOwned(StructShape shape, Value... values) {
        return new Struct(shape, values);
    }

    /** Like {@link #of(StructShape, List)}, of the first values: there may be more than fields. */
    public static Struct ofFirst(StructShape shape, Value[] values) {
        return new Struct(shape, Arrays.copyOf(values, shape.fields.length));
    }

    /** How many fields it has. */
    public int size() {
        return values.length;
    }

    public StructShape shape() {
        return shape;
    }

    /** The value of a field, or null if there is no such field. */
    public @Nullable Value get(String field) {
        int index = shape.indexOf(field);
        return index < 0 ? null : values[index];
    }

    /**
     * The value of a field.
     *
     * @param place of the field in the shape, from 0
     * @throws IndexOutOfBoundsException if there is no such field
     */
    public Value get(int place) {
        return values[place];
    }

    /**
     * The values of the first fields as a struct of another shape.
     *
     * @param shorter has as many fields, at most those of this struct
     */
    public Struct beginning(StructShape shorter) {
        return ofFirst(shorter, values);
    }

    /** Whether it was made of this very array, which it owns. */
    @SuppressWarnings("ReferenceEquality") // the very array
    public boolean isMadeOf(Value[] owned) {
        return values == owned;
    }

    /** The values in the order of the fields, unmodifiable. */
    public List<Value> values() {
        return Collections.unmodifiableList(Arrays.asList(values));
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof Struct that
                        && encodedBytes() == that.encodedBytes()
                        && shape.equals(that.shape)
                        && areAllEqual(values, that.values));
    }

    @Override
    public int hashCode() {
        return 31 * shape.hashCode() + Arrays.hashCode(values);
    }

    @Override
    public String toString() {
        StringJoiner fields = new StringJoiner(", ", shape.name() + "{", "}");
        for (int i = 0; i < values.length; i++) {
            fields.add(shape.fields[i] + ": " + values[i]);
        }
        return fields.toString();
    }
}
