package io.omerta.node.guest;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Answers the machine's questions for its address (RFC 2131), which is always the same. */
final class Dhcp {
    static final int SERVER_PORT = 67;
    private static final int CLIENT_PORT = 68;
    private static final int COOKIE_AT = 236;
    private static final int COOKIE = 0x63825363;
    private static final int FLAGS_AT = 10;
    private static final int CIADDR_AT = 12;
    private static final int CHADDR_AT = 28;
    private static final int HEADER_BYTES = COOKIE_AT + Integer.BYTES;

    private static final int DISCOVER = 1;
    private static final int OFFER = 2;
    private static final int REQUEST = 3;
    private static final int ACK = 5;
    private static final int NAK = 6;

    private static final byte END = (byte) 255;
    private static final int REQUESTED_ADDRESS = 50;
    private static final int TYPE = 53;
    private static final int SERVER = 54;
    private static final int LEASE_SECONDS = 30 * 86_400;

    /** Everything between machine and node fits into one frame. */
    static final int MTU = Frames.FRAME_BYTES_MAX - Frames.ETHERNET_BYTES;

    private Dhcp() {}

    /** Answers a question; gives false if it is none. */
    static boolean answer(ByteBuffer question, int machine, Frames frames) {
        if (question.remaining() < HEADER_BYTES + 3
                || question.get(question.position()) != 1
                || question.getInt(question.position() + COOKIE_AT) != COOKIE) {
            return false;
        }
        int type = find(question, TYPE, 0);
        if (type != DISCOVER && type != REQUEST) {
            return type != 0; // what else a client says needs no answer
        }
        if (type == REQUEST && find(question, SERVER, Addresses.ROUTER) != Addresses.ROUTER) {
            return true; // the client chose another server
        }
        // An image may remember a lease from elsewhere. A refusal makes it start again at once (section 4.3.2).
        int wanted = find(question, REQUESTED_ADDRESS, question.getInt(question.position() + CIADDR_AT));
        boolean refused = type == REQUEST && wanted != 0 && wanted != machine;
        ByteBuffer answer = ByteBuffer.allocate(HEADER_BYTES + 64);
        answer.put((byte) 2).put((byte) 1).put((byte) 6).put((byte) 0);
        answer.putInt(question.getInt(question.position() + 4)).putShort((short) 0);
        answer.putShort(question.getShort(question.position() + FLAGS_AT)).putInt(0);
        answer.putInt(refused ? 0 : machine)
                .putInt(refused ? 0 : Addresses.ROUTER)
                .putInt(0);
        for (int i = 0; i < 6; i++) {
            answer.put(CHADDR_AT + i, question.get(question.position() + CHADDR_AT + i));
        }
        answer.position(COOKIE_AT).putInt(COOKIE);
        answer.put((byte) TYPE).put((byte) 1).put((byte) (type == DISCOVER ? OFFER : refused ? NAK : ACK));
        option(answer, SERVER, Addresses.ROUTER);
        if (!refused) {
            lease(answer);
        }
        frames.datagram(
                Addresses.ROUTER, SERVER_PORT, -1, CLIENT_PORT, answer.put(END).flip());
        return true;
    }

    private static void lease(ByteBuffer answer) {
        option(answer, 1, Addresses.MASK);
        option(answer, 3, Addresses.ROUTER);
        option(answer, 6, Addresses.NAMES);
        option(answer, 51, LEASE_SECONDS);
        byte[] domain = Addresses.DOMAIN.getBytes(StandardCharsets.US_ASCII);
        answer.put((byte) 15).put((byte) domain.length).put(domain);
        answer.put((byte) 26).put((byte) 2).putShort((short) MTU);
    }

    private static void option(ByteBuffer answer, int code, int value) {
        answer.put((byte) code).put((byte) Integer.BYTES).putInt(value);
    }

    /** The value of an option of one or four bytes. */
    private static int find(ByteBuffer question, int wanted, int absent) {
        ByteBuffer options = question.duplicate().position(question.position() + HEADER_BYTES);
        while (options.remaining() >= 3) {
            int code = Byte.toUnsignedInt(options.get());
            if (code == 255) {
                return absent;
            }
            if (code != 0) {
                int length = Byte.toUnsignedInt(options.get());
                if (length > options.remaining()) {
                    return absent;
                }
                if (code == wanted && length == (wanted == TYPE ? 1 : Integer.BYTES)) {
                    return length == 1 ? options.get() : options.getInt();
                }
                options.position(options.position() + length);
            }
        }
        return absent;
    }
}
