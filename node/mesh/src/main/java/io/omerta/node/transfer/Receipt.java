package io.omerta.node.transfer;

import java.nio.ByteBuffer;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * What has arrived of one message.
 *
 * @param message its number
 * @param below all pieces before this one have arrived; {@link #WHOLE} for a message of which everything has
 * @param others which pieces from there on have arrived, the first being that at {@code below}
 */
record Receipt(long message, int below, BitSet others) {
    static final int WHOLE = 0xffff;
    static final int HEADER_BYTES = Long.BYTES + Short.BYTES + 1;

    private static final int MASK_BYTES_MAX = 0xff;

    int encodedBytes() {
        return HEADER_BYTES + maskBytes();
    }

    private int maskBytes() {
        return Math.min(MASK_BYTES_MAX, (others.length() + 7) / 8);
    }

    void encode(ByteBuffer to) {
        int length = maskBytes();
        to.putLong(message).putShort((short) below).put((byte) length);
        byte[] mask = others.toByteArray();
        to.put(mask, 0, length);
    }

    /** Reads a receipt from the beginning of what is left, or gives null if there is none. */
    static @Nullable Receipt decode(ByteBuffer from) {
        if (from.remaining() < HEADER_BYTES) {
            return null;
        }
        long message = from.getLong();
        int below = Short.toUnsignedInt(from.getShort());
        int length = Byte.toUnsignedInt(from.get());
        if (length > from.remaining()) {
            return null;
        }
        BitSet others = BitSet.valueOf(from.slice(from.position(), length));
        from.position(from.position() + length);
        return new Receipt(message, below, others);
    }
}
