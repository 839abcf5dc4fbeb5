package io.omerta.node.guest;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Answers the machine's questions for its address (RFC 2131), which is always the same. */
final class Dhcp {
    static final int SERVER_PORT = 67;
    private static final int CLIENT_PORT = 68;
    private static final int COOKIE_AT = 236;
    private static final int COOKIE = 0x63825363;
    private static final int CHADDR_AT = 28;
    private static final int HEADER_BYTES = COOKIE_AT + Integer.BYTES;

    private static final int DISCOVER = 1;
    private static final int OFFER = 2;
    private static final int REQUEST = 3;
    private static final int ACK = 5;

    private static final byte END = (byte) 255;
    private static final int TYPE = 53;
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
        int type = type(question.duplicate().position(question.position() + HEADER_BYTES));
        if (type != DISCOVER && type != REQUEST) {
            return type != 0; // what else a client says needs no answer
        }
        ByteBuffer answer = ByteBuffer.allocate(HEADER_BYTES + 64);
        answer.put((byte) 2).put((byte) 1).put((byte) 6).put((byte) 0);
        answer.putInt(question.getInt(question.position() + 4)).putInt(0).putInt(0);
        answer.putInt(machine).putInt(Addresses.ROUTER).putInt(0);
        for (int i = 0; i < 6; i++) {
            answer.put(CHADDR_AT + i, question.get(question.position() + CHADDR_AT + i));
        }
        answer.position(COOKIE_AT).putInt(COOKIE);
        answer.put((byte) TYPE).put((byte) 1).put((byte) (type == DISCOVER ? OFFER : ACK));
        option(answer, 1, Addresses.MASK);
        option(answer, 3, Addresses.ROUTER);
        option(answer, 6, Addresses.NAMES);
        option(answer, 51, LEASE_SECONDS);
        option(answer, 54, Addresses.ROUTER);
        byte[] domain = Addresses.DOMAIN.getBytes(StandardCharsets.US_ASCII);
        answer.put((byte) 15).put((byte) domain.length).put(domain);
        answer.put((byte) 26).put((byte) 2).putShort((short) MTU).put(END);
        frames.datagram(Addresses.ROUTER, SERVER_PORT, -1, CLIENT_PORT, answer.flip());
        return true;
    }

    private static void option(ByteBuffer answer, int code, int value) {
        answer.put((byte) code).put((byte) Integer.BYTES).putInt(value);
    }

    private static int type(ByteBuffer options) {
        while (options.remaining() >= 3) {
            int code = Byte.toUnsignedInt(options.get());
            if (code == 255) {
                return 0;
            }
            if (code != 0) {
                int length = Byte.toUnsignedInt(options.get());
                if (length > options.remaining() || length == 0) {
                    return 0;
                }
                if (code == TYPE) {
                    return options.get();
                }
                options.position(options.position() + length);
            }
        }
        return 0;
    }
}
