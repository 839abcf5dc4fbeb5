package io.omerta.protocol.wire;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.apiguardian.api.API;

/**
 * A 128-bit hash over words and values as they stand, without encoding them: two halves, mixed like those of
 * MurmurHash3 x64 128, that each word enters. Equal sequences give equal hashes. For what is recomputed often and stays in one process or its
 * replay; good against chance, not against malice. Not for use by several threads.
 */
@API(status = API.Status.STABLE)
public final class StructuralHash {
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long C1 = 0x87c37b91114253d5L;
    private static final long C2 = 0x4cf5ad432745937fL;
    static final int LANES_BYTES = 4 * Long.BYTES;
    private static final int CHARS_PER_WORD = 4;

    private static final int STRUCT = Kind.STRUCT.ordinal();

    private final long[] lanes = new long[4];
    private final Value[] single = new Value[1];
    private long h1;
    private long h2;
    private long words;

    /** Forgets what was added. */
    public StructuralHash clear() {
        h1 = 0;
        h2 = 0;
        words = 0;
        return this;
    }

    /** Adds 64 bits. The halves do not wait for each other, so that a processor works on both at once. */
    public StructuralHash add(long word) {
        h1 = first(h1, word);
        h2 = second(h2, word);
        words++;
        return this;
    }

    private static long first(long half, long word) {
        return Long.rotateLeft(half ^ Long.rotateLeft(word * C1, 31) * C2, 27) * 5 + 0x52dce729;
    }

    private static long second(long half, long word) {
        return Long.rotateLeft(half ^ Long.rotateLeft(word * C2, 33) * C1, 31) * 5 + 0x38495ab5;
    }

    /** Adds bytes and how many they are. */
    public StructuralHash add(byte[] bytes) {
        return add(bytes, 0, bytes.length);
    }

    /** Adds the bytes between two places, and how many they are. */
    public StructuralHash add(byte[] bytes, int from, int to) {
        add(to - from);
        if (to - from <= LANES_BYTES) {
            addRest(bytes, from, to);
        } else {
            pour(bytes, from, to, emptied(lanes));
            addLong(bytes, from, to, lanes);
        }
        return this;
    }

    /** Adds what {@link #add(Value)} would for the byte string that lies between two places. */
    public StructuralHash addByteString(byte[] bytes, int from, int to) {
        return add(Kind.BYTES.ordinal()).add(bytes, from, to);
    }

    /** Adds a value: its kind, its length where that varies, its content. */
    public StructuralHash add(Value value) {
        if (value.depth() > 0) {
            add(value.kindNumber()).addContent(value);
        } else {
            single[0] = value;
            addEach(single, 1);
        }
        return this;
    }

    /** One loop for the frequent kinds, so that the halves stay in registers from one value to the next. */
    private void addEach(Value[] values, int count) {
        long a = h1;
        long b = h2;
        for (int i = 0; i < count; i++) {
            Value value = values[i];
            int kind = value.kindNumber();
            a = first(a, kind);
            b = second(b, kind);
            if (value instanceof Words four) {
                a = first(first(first(first(a, four.w0), four.w1), four.w2), four.w3);
                b = second(second(second(second(b, four.w0), four.w1), four.w2), four.w3);
                words += 4;
            } else if (value instanceof Value.Numeric numeric) {
                a = first(a, numeric.number);
                b = second(b, numeric.number);
                words++;
            } else {
                h1 = a;
                h2 = b;
                addContent(value);
                a = h1;
                b = h2;
            }
        }
        h1 = a;
        h2 = b;
        words += count;
    }

    /** Of the other kinds; that which is absent has none. */
    private void addContent(Value value) {
        if (value instanceof Struct struct) {
            add(struct.shape().namesHash()).addAll(struct.values);
        } else if (value instanceof Signature signature) {
            addSignature(signature.made());
        } else if (value instanceof ValueList list) {
            addAll(list.elements);
        } else if (value instanceof ByteString bytes) {
            addBytes(bytes);
        } else if (value instanceof Text text) {
            addText(text.text());
        } else if (value instanceof Value.Bool bool) {
            add(bool.value() ? 1 : 0);
        } else if (value instanceof Value.EnumMember member) {
            addText(member.name());
        } else if (value instanceof ValueMap map) {
            addAll(map.keys);
            addAll(map.values);
        }
    }

    /** Adds what {@link #add(Value)} would for the struct of a shape and the first values, one for each of its fields. */
    public StructuralHash addStruct(StructShape shape, Value[] values) {
        add(STRUCT).add(shape.namesHash()).addFirst(values, shape.fields.length);
        return this;
    }

    /** Adds what {@link Struct#beginning} would give. */
    public StructuralHash addBeginning(Struct struct, StructShape shorter) {
        return addStruct(shorter, struct.values);
    }

    private void addSignature(Signature.Made eight) {
        addFour(
                lane(lane(C1, eight.w0), eight.w4),
                lane(lane(C2, eight.w1), eight.w5),
                lane(lane(~C1, eight.w2), eight.w6),
                lane(lane(~C2, eight.w3), eight.w7));
    }

    private void addBytes(ByteString bytes) {
        Pieces pieces = bytes.pieces();
        if (pieces == null) {
            add(bytes.octets(), 0, bytes.length());
        } else {
            byte[] rest = pieces.range(pieces.length & -LANES_BYTES, pieces.length);
            add(pieces.length).addLong(rest, 0, rest.length, pieces.lanes());
        }
    }

    private void addFour(long a, long b, long c, long d) {
        h1 = first(first(first(first(h1, a), b), c), d);
        h2 = second(second(second(second(h2, a), b), c), d);
        words += 4;
    }

    /** The first half of the hash of what was added. */
    public long high() {
        long sum = (h1 ^ words) + (h2 ^ words);
        return mix(sum) + mix(sum + (h2 ^ words));
    }

    /** The second half of the hash of what was added. */
    public long low() {
        long sum = (h1 ^ words) + (h2 ^ words);
        return mix(sum) + 2 * mix(sum + (h2 ^ words));
    }

    private void addAll(Value[] values) {
        addFirst(values, values.length);
    }

    private void addFirst(Value[] values, int count) {
        add(count);
        addEach(values, count);
    }

    /**
     * Longer strings go through four lanes first, as in XXH64, because a lane can take a word only when it is done with the
     * one before. No two words of one block share a lane, so that blocks that differ leave the lanes different.
     *
     * @param into the lanes, which take all whole blocks
     */
    static void pour(byte[] octets, int from, int to, long[] into) {
        long lane1 = into[0];
        long lane2 = into[1];
        long lane3 = into[2];
        long lane4 = into[3];
        for (int at = from; at <= to - LANES_BYTES; at += LANES_BYTES) {
            lane1 = lane(lane1, (long) LONG.get(octets, at));
            lane2 = lane(lane2, (long) LONG.get(octets, at + Long.BYTES));
            lane3 = lane(lane3, (long) LONG.get(octets, at + 2 * Long.BYTES));
            lane4 = lane(lane4, (long) LONG.get(octets, at + 3 * Long.BYTES));
        }
        into[0] = lane1;
        into[1] = lane2;
        into[2] = lane3;
        into[3] = lane4;
    }

    /** Makes four words the lanes before any block. */
    static long[] emptied(long[] lanes) {
        lanes[0] = C1;
        lanes[1] = C2;
        lanes[2] = ~C1;
        lanes[3] = ~C2;
        return lanes;
    }

    private static long lane(long lane, long word) {
        return Long.rotateLeft(lane + word * C2, 31) * C1;
    }

    private void addLong(byte[] octets, int from, int to, long[] ofLanes) {
        addFour(ofLanes[0], ofLanes[1], ofLanes[2], ofLanes[3]);
        addRest(octets, from + (to - from & -LANES_BYTES), to);
    }

    private void addRest(byte[] octets, int from, int to) {
        int at = from;
        for (; at <= to - Long.BYTES; at += Long.BYTES) {
            add((long) LONG.get(octets, at));
        }
        if (at < to) {
            long word = 0;
            for (; at < to; at++) {
                word = word << 8 | (octets[at] & 0xff);
            }
            add(word);
        }
    }

    private void addText(String text) {
        int length = text.length();
        add(length);
        int at = 0;
        for (; at <= length - CHARS_PER_WORD; at += CHARS_PER_WORD) {
            add((long) text.charAt(at) << 48
                    | (long) text.charAt(at + 1) << 32
                    | (long) text.charAt(at + 2) << 16
                    | text.charAt(at + 3));
        }
        if (at < length) {
            long word = 0;
            for (; at < length; at++) {
                word = word << 16 | text.charAt(at);
            }
            add(word);
        }
    }

    private static long mix(long k) {
        k = (k ^ (k >>> 33)) * 0xff51afd7ed558ccdL;
        k = (k ^ (k >>> 33)) * 0xc4ceb9fe1a85ec53L;
        return k ^ (k >>> 33);
    }
}
