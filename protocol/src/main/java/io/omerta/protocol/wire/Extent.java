package io.omerta.protocol.wire;

/** Adds up the lengths and finds the greatest depth of the parts of a list or struct. */
final class Extent {
    private static final int DEPTH_BITS = 8;

    private Extent() {}

    /** Both numbers in one word. Tells the usual classes apart itself: a call through the interface costs several times as much. */
    static long of(Value[] parts) {
        long bytes = 0;
        int deepest = 0;
        for (Value part : parts) {
            if (part instanceof Value.Absent || part instanceof Value.Bool) {
                bytes++;
            } else if (part instanceof Words words) {
                bytes += 1 + (words instanceof Signature ? Signature.BYTES : Hash.BYTES);
            } else if (part instanceof Value.Int number) {
                bytes += number.encodedBytes();
            } else if (part instanceof Value.Timestamp time) {
                bytes += time.encodedBytes();
            } else if (part instanceof Struct struct) {
                bytes += struct.encodedBytes();
                deepest = Math.max(deepest, struct.depth());

            } else if (part instanceof ByteString string) {
                bytes += string.encodedBytes();
            } else if (part instanceof Text text) {
                bytes += text.encodedBytes();
            } else {
                bytes += part.encodedBytes();
                deepest = Math.max(deepest, part.depth());
            }
        }
        return bytes << DEPTH_BITS | deepest;
    }

    static long bytes(long extent) {
        return extent >>> DEPTH_BITS;
    }

    static int depth(long extent) {
        return (int) extent & (1 << DEPTH_BITS) - 1;
    }
}
