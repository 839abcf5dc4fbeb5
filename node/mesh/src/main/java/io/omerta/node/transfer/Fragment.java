package io.omerta.node.transfer;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A piece of a message. All pieces but the last are {@link #BYTES} long, so that a piece needs no length of its own.
 *
 * @param message number of the message
 * @param messageBytes length of the whole message
 * @param index place of the piece, from 0
 * @param stampMicros when it was sent, by the sender's clock, modulo 2^32
 * @param content the piece
 */
record Fragment(long message, int messageBytes, int index, int stampMicros, ByteBuffer content) {
    /** With this and all that is around it, a datagram has 1,200 bytes, which every path of today carries. */
    static final int BYTES = 1148;

    /** What a datagram adds to its frames: its header and its MAC. */
    static final int ENVELOPE_BYTES = 33;

    static final int HEADER_BYTES = Long.BYTES + Integer.BYTES + Short.BYTES + Integer.BYTES;

    /** How many pieces a message has; an empty one has a piece, too. */
    static int count(int messageBytes) {
        return Math.max(1, (messageBytes + BYTES - 1) / BYTES);
    }

    /** Length of a piece. */
    static int length(int messageBytes, int index) {
        return Math.min(BYTES, messageBytes - index * BYTES);
    }

    static void encode(ByteBuffer to, long message, byte[] content, int index, int stampMicros) {
        to.putLong(message).putInt(content.length).putShort((short) index).putInt(stampMicros);
        to.put(content, index * BYTES, length(content.length, index));
    }

    /** Reads a piece from the beginning of what is left, or gives null if there is none. */
    static @Nullable Fragment decode(ByteBuffer from, int messageBytesMax) {
        if (from.remaining() < HEADER_BYTES) {
            return null;
        }
        long message = from.getLong();
        int messageBytes = from.getInt();
        int index = Short.toUnsignedInt(from.getShort());
        int stampMicros = from.getInt();
        if (message < 0 || messageBytes < 0 || messageBytes > messageBytesMax || index >= count(messageBytes)) {
            return null;
        }
        int length = length(messageBytes, index);
        if (length > from.remaining()) {
            return null;
        }
        ByteBuffer content = from.slice(from.position(), length);
        from.position(from.position() + length);
        return new Fragment(message, messageBytes, index, stampMicros, content);
    }

    /** The piece in an array of its own. */
    byte[] copy() {
        byte[] piece = new byte[content.remaining()];
        content.get(content.position(), piece);
        return piece;
    }
}
