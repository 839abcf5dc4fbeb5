package io.omerta.node.stream;

import java.nio.ByteBuffer;

/**
 * Messages as they are sent: an octet that is the link's, the first eight octets of the session, a type, a number, and what
 * the type has. Lengths are checked by {@link #isWellFormed} before anything is read.
 */
final class Messages {
    static final byte OPEN = 1;
    static final byte CALL = 2;
    static final byte OPENED = 3;
    static final byte DATA = 4;
    static final byte CREDIT = 5;
    static final byte END = 6;
    static final byte RESET = 7;
    static final byte DATAGRAM = 8;
    static final byte PROBE = 9;
    static final byte ALIVE = 10;
    static final byte HEARD = 11;

    static final int SESSION_AT = 1;
    static final int TYPE_AT = SESSION_AT + Long.BYTES;
    static final int NUMBER_AT = TYPE_AT + 1;
    static final int REST_AT = NUMBER_AT + Integer.BYTES;
    static final int DATA_AT = REST_AT + Long.BYTES;

    static final int NONCE_BYTES = 32;
    static final int ALIVE_BYTES = NONCE_BYTES + 32 + 64;

    private Messages() {}

    /** A message with room for the rest, which is to be written from {@link #REST_AT} on. */
    static ByteBuffer begin(long session, byte type, int number, int rest) {
        return ByteBuffer.allocate(REST_AT + rest)
                .put((byte) 0)
                .putLong(session)
                .put(type)
                .putInt(number);
    }

    static boolean isWellFormed(byte[] message) {
        if (message.length < REST_AT) {
            return false;
        }
        int rest = message.length - REST_AT;
        return switch (message[TYPE_AT]) {
            case OPEN -> rest == 6;
            case CALL -> rest == 2 || rest == 6;
            case OPENED, HEARD -> rest == 0;
            case DATA -> rest > Long.BYTES && rest <= Long.BYTES + Stream.CHUNK_BYTES_MAX;
            case CREDIT -> rest == 2 * Long.BYTES;
            case END -> rest == Long.BYTES;
            case RESET -> rest == 1;
            case DATAGRAM -> rest >= 8;
            case PROBE -> rest == NONCE_BYTES;
            case ALIVE -> rest == ALIVE_BYTES;
            default -> false;
        };
    }
}
