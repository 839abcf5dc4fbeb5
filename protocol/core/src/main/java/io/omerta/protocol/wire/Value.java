package io.omerta.protocol.wire;

import org.apiguardian.api.API;

/**
 * A protocol value: immutable, equal by content, ordered by its canonical encoding.
 *
 * <p>Every value that can be constructed can be encoded: constructors refuse what is nested deeper than {@link
 * Limits#DEPTH_MAX} or encodes to more than {@link Limits#ENCODED_BYTES_MAX}. There is no floating-point kind, because
 * its arithmetic and text form differ between implementations.
 *
 * <p>{@code toString} gives the notation of the test vectors.
 */
@API(status = API.Status.STABLE)
public abstract sealed class Value implements Comparable<Value>
        permits Value.Absent, Value.Bool, Value.Numeric, Text, Value.EnumMember, Octets, ValueList, ValueMap, Struct {
    private static final Kind[] KINDS = Kind.values();
    private static final int KIND_BITS = 4;
    private static final int DEPTH_BITS = 7;

    /** Encoded length, depth and kind, in the word that the JVM leaves free after the header of most objects. */
    private final int extent;

    /** @throws IllegalArgumentException if it would exceed {@link Limits} */
    Value(Kind kind, long encodedBytes, int depth) {
        this(extent(kind, Limits.requireSize(encodedBytes), Limits.requireDepth(depth)));
    }

    /**
     * One that consists of others.
     *
     * @param ownBytes of the encoding, beside those of the parts
     * @throws IllegalArgumentException if it would exceed {@link Limits}
     */
    Value(Kind kind, int ownBytes, Value[] parts) {
        long bytes = ownBytes;
        int deepest = 0;
        for (Value part : parts) {
            bytes += part.encodedBytes();
            deepest = Math.max(deepest, part.depth());
        }
        this.extent = extent(kind, Limits.requireSize(bytes), Limits.requireDepth(1 + deepest));
    }

    /** A scalar of a few bytes. */
    Value(Kind kind, int encodedBytes) {
        this(extent(kind, encodedBytes, 0));
    }

    private Value(int extent) {
        this.extent = extent;
    }

    private static int extent(Kind kind, int encodedBytes, int depth) {
        return (encodedBytes << DEPTH_BITS | depth) << KIND_BITS | kind.ordinal();
    }

    public final Kind kind() {
        return KINDS[kindNumber()];
    }

    /** The ordinal of its kind. */
    final int kindNumber() {
        return extent & ((1 << KIND_BITS) - 1);
    }

    /** Length of the canonical encoding in bytes. */
    public final int encodedBytes() {
        return extent >>> (DEPTH_BITS + KIND_BITS);
    }

    /** Levels of lists, maps and structs: 0 for a scalar, 1 for a list of scalars or an empty list. */
    public final int depth() {
        return (extent >>> KIND_BITS) & ((1 << DEPTH_BITS) - 1);
    }

    /** The order of the canonical encodings, compared as unsigned bytes. */
    @Override
    public final int compareTo(Value other) {
        return extent == other.extent && this instanceof Words words
                ? words.order((Words) other)
                : CanonicalOrder.compare(this, other);
    }

    /** Of the content alone, and the same in every process. */
    @Override
    @SuppressWarnings("EqualsHashCode") // each kind of value has its own equals
    public abstract int hashCode();

    /** Like {@code equals}, but with no virtual call for what is compared most. */
    @SuppressWarnings("ReferenceEquality")
    public static boolean areEqual(Value one, Value other) {
        return one == other || areAlike(one, other);
    }

    private static boolean areAlike(Value one, Value other) {
        if (one.extent != other.extent) {
            return false;
        }
        return one instanceof Words words ? words.hasWordsOf((Words) other) : one.equals(other);
    }

    /** Whether one of the first so many values equals another. Mostly it is that very object, and then no other is read. */
    @SuppressWarnings("ReferenceEquality")
    public static boolean isAmong(Value sought, Value[] values, int count) {
        for (int i = 0; i < count; i++) {
            if (values[i] == sought) {
                return true;
            }
        }
        for (int i = 0; i < count; i++) {
            if (areAlike(sought, values[i])) {
                return true;
            }
        }
        return false;
    }

    /** Whether two arrays have equal values in each place. */
    public static boolean areAllEqual(Value[] some, Value[] others) {
        if (some.length != others.length) {
            return false;
        }
        for (int i = 0; i < some.length; i++) {
            if (!areEqual(some[i], others[i])) {
                return false;
            }
        }
        return true;
    }

    /** The value that is not there, {@code null} in protocol sources. */
    public static final class Absent extends Value {
        /** The only one. */
        public static final Absent INSTANCE = new Absent();

        private Absent() {
            super(Kind.ABSENT, 1);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Absent;
        }

        @Override
        public int hashCode() {
            return 0;
        }

        @Override
        public String toString() {
            return "absent";
        }
    }

    public static final class Bool extends Value {
        public static final Bool FALSE = new Bool(false);
        public static final Bool TRUE = new Bool(true);

        private final boolean value;

        public Bool(boolean value) {
            super(Kind.BOOL, 1);
            this.value = value;
        }

        public boolean value() {
            return value;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Bool that && value == that.value;
        }

        @Override
        public int hashCode() {
            return Boolean.hashCode(value);
        }

        @Override
        public String toString() {
            return value ? "true" : "false";
        }
    }

    /** What is one number, whatever it counts. */
    public abstract static sealed class Numeric extends Value permits Int, Fixed, Timestamp {
        final long number;

        private Numeric(Kind kind, long number) {
            super(kind, 1 + Tag.magnitudeBytes(number));
            this.number = number;
        }

        /** An integer itself, millionths of a fraction, milliseconds of a time. */
        public final long number() {
            return number;
        }

        @Override
        public final boolean equals(Object other) {
            return other instanceof Numeric that && number == that.number && kindNumber() == that.kindNumber();
        }

        @Override
        public final int hashCode() {
            return Long.hashCode(number);
        }
    }

    /**
     * An integer of 64 bits, signed. The protocol type {@code uint} is the half from 0 upwards: a literal then has the
     * same encoding, and the same hash, whichever of the two types it is given, and no arithmetic is unsigned.
     */
    public static final class Int extends Numeric {
        public Int(long value) {
            super(Kind.INT, value);
        }

        public long value() {
            return number;
        }

        @Override
        public String toString() {
            return Long.toString(number);
        }
    }

    /** An amount of money or another exact fraction, in millionths. */
    public static final class Fixed extends Numeric {
        public Fixed(long micros) {
            super(Kind.FIXED, micros);
        }

        public long micros() {
            return number;
        }

        @Override
        public String toString() {
            long whole = number / 1_000_000;
            long fraction = number % 1_000_000;
            String digits = Long.toString(1_000_000 + (fraction < 0 ? -fraction : fraction));
            return (number < 0 && whole == 0 ? "-" : "") + whole + "." + digits.substring(1);
        }
    }

    /** A time in milliseconds since the epoch of the host's clock, at least 0. */
    public static final class Timestamp extends Numeric {
        public Timestamp(long millis) {
            super(Kind.TIMESTAMP, millis);
            if (millis < 0) {
                throw new IllegalArgumentException("a timestamp is at least 0 ms, but was " + millis);
            }
        }

        public long millis() {
            return number;
        }

        @Override
        public String toString() {
            return "@" + number;
        }
    }

    /** A member of an enum, known by its name alone: which enum it belongs to is a matter of the declared type. */
    public static final class EnumMember extends Value {
        private final String name;

        /** @param name an identifier, see {@link Names} */
        public EnumMember(String name) {
            super(Kind.ENUM_MEMBER, 1 + Tag.lengthBytes(name.length()) + name.length());
            Names.require("enum member", name);
            this.name = name;
        }

        public String name() {
            return name;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof EnumMember that && name.equals(that.name);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }

        @Override
        public String toString() {
            return name;
        }
    }
}
