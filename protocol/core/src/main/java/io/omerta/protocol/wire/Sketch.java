package io.omerta.protocol.wire;

/**
 * 32 bits over a value that take nothing {@link Signature.Deferred deferred} to be made: a signature counts by its place alone, and
 * a string of 1 KiB or more by its length. Equal values have equal sketches, in every process.
 */
public final class Sketch {
    private Sketch() {}

    public static int of(Value value) {
        if (value instanceof Words words) {
            return words.mixed();
        }
        if (value instanceof Struct struct) {
            return of(struct);
        }
        if (value instanceof Value.Numeric numeric) {
            return numeric.hashCode();
        }
        return value instanceof Signature ? 1 : ofOther(value);
    }

    /** Remembered: a payload goes to several peers, and into other payloads. */
    public static int of(Struct struct) {
        int sketch = struct.sketch;
        if (sketch == 0) {
            sketch = ofAll(struct.values);
            struct.sketch = sketch;
        }
        return sketch;
    }

    private static int ofOther(Value value) {
        if (value instanceof ValueList list) {
            return ofAll(list.elements);
        }
        if (value instanceof ValueMap map) {
            return 31 * ofAll(map.keys) + ofAll(map.values);
        }
        return value instanceof ByteString bytes && bytes.length() >= ByteString.LONG_BYTES
                ? bytes.length()
                : value.hashCode();
    }

    private static int ofAll(Value[] values) {
        long mixed = values.length;
        for (Value value : values) {
            mixed = (Long.rotateLeft(mixed, 23) + of(value)) * Words.MULTIPLIER;
        }
        return Long.hashCode(mixed);
    }
}
