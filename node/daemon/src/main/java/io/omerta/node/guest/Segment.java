package io.omerta.node.guest;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A part of a TCP connection, as the machine sent it.
 *
 * @param window as it is in the header
 * @param mss longest content of a segment that the machine takes, or 0
 * @param scale by how many bits windows are shifted, or -1
 * @param content from its position on
 */
record Segment(
        int fromPort,
        int to,
        int toPort,
        int sequence,
        int acknowledged,
        int flags,
        int window,
        int mss,
        int scale,
        ByteBuffer content) {
    static final int PROTOCOL = 6;
    static final int HEADER_BYTES = 20;
    static final int FIN = 1;
    static final int SYN = 2;
    static final int RST = 4;
    static final int PSH = 8;
    static final int ACK = 16;

    private static final int SCALE_MAX = 14;

    boolean has(int flag) {
        return (flags & flag) != 0;
    }

    /** Reads a segment, or gives null if its lengths do not fit. */
    static @Nullable Segment read(int to, ByteBuffer packet) {
        int at = packet.position();
        int header = packet.remaining() < HEADER_BYTES ? 0 : (packet.get(at + 12) >> 4 & 15) * Integer.BYTES;
        if (header < HEADER_BYTES || header > packet.remaining()) {
            return null;
        }
        int mss = 0;
        int scale = -1;
        int flags = packet.get(at + 13);
        for (int i = at + HEADER_BYTES; (flags & SYN) != 0 && i < at + header && packet.get(i) != 0; ) {
            int kind = packet.get(i);
            int length = kind == 1 ? 1 : i + 1 < at + header ? packet.get(i + 1) : 0;
            if (length < 1 || i + length > at + header) {
                return null;
            }
            if (kind == 2 && length == 4) {
                mss = Short.toUnsignedInt(packet.getShort(i + 2));
            } else if (kind == 3 && length == 3) {
                scale = Math.min(SCALE_MAX, Byte.toUnsignedInt(packet.get(i + 2)));
            }
            i += length;
        }
        return new Segment(
                Short.toUnsignedInt(packet.getShort(at)),
                to,
                Short.toUnsignedInt(packet.getShort(at + 2)),
                packet.getInt(at + 4),
                packet.getInt(at + 8),
                flags,
                Short.toUnsignedInt(packet.getShort(at + 14)),
                mss,
                scale,
                packet.duplicate().position(at + header));
    }
}
