package io.omerta.node.guest;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Frames for the machine, one after the other as they go through the socket: the length in four octets, then the frame. Not
 * for use by several threads.
 */
public final class Frames {
    static final int ETHERNET_BYTES = 14;
    static final int IP_BYTES = 20;
    static final int FRAME_BYTES_MAX = 65_534;
    static final int ARP = 0x0806;
    static final int IPV4 = 0x0800;
    static final int UDP = 17;
    static final int UDP_BYTES = 8;

    /** More than that waits until the machine has taken some. */
    private static final int FULL_BYTES = 1 << 20;

    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private byte[] bytes = new byte[4 << 10];
    private ByteBuffer buffer = ByteBuffer.wrap(bytes);
    private int frameAt;
    private int identification;

    /** Whether connections may add more. */
    boolean hasRoom() {
        return buffer.position() < FULL_BYTES;
    }

    /** Whether the machine has left so much that it is not even answered any more. */
    boolean isOverfull() {
        return buffer.position() >= 2 * FULL_BYTES;
    }

    /** Takes what was written; it is not changed afterwards. */
    public ByteBuffer take() {
        ByteBuffer taken = buffer.flip();
        bytes = new byte[Math.min(Math.max(4 << 10, taken.remaining()), 128 << 10)];
        buffer = ByteBuffer.wrap(bytes);
        return taken;
    }

    public boolean isEmpty() {
        return buffer.position() == 0;
    }

    /** Begins a frame; its content follows, then {@link #end}. */
    ByteBuffer begin(int type, int contentBytes) {
        int needed = buffer.position() + Integer.BYTES + ETHERNET_BYTES + contentBytes;
        if (needed > bytes.length) {
            int position = buffer.position();
            bytes = Arrays.copyOf(bytes, Math.max(needed, 2 * bytes.length));
            buffer = ByteBuffer.wrap(bytes).position(position);
        }
        buffer.putInt(0);
        frameAt = buffer.position();
        putCard(Addresses.MACHINE_CARD_NUMBER);
        putCard(Addresses.NODE_CARD_NUMBER);
        return buffer.putShort((short) type);
    }

    void putCard(long number) {
        buffer.putShort((short) (number >>> 32)).putInt((int) number);
    }

    void end() {
        buffer.putInt(frameAt - Integer.BYTES, buffer.position() - frameAt);
    }

    /** Begins an IPv4 packet; what it carries follows, then {@link #endPacket}. */
    ByteBuffer beginPacket(int protocol, int from, int to, int contentBytes) {
        begin(IPV4, IP_BYTES + contentBytes);
        int at = buffer.position();
        buffer.putShort((short) 0x4500)
                .putShort((short) (IP_BYTES + contentBytes))
                .putShort((short) identification++)
                .putShort((short) 0x4000)
                .put((byte) 64)
                .put((byte) protocol)
                .putShort((short) 0)
                .putInt(from)
                .putInt(to);
        buffer.putShort(at + 10, checksum(at, IP_BYTES, 0));
        return buffer;
    }

    /**
     * Ends an IPv4 packet.
     *
     * @param checksumAt place of the checksum in what it carries
     * @param pseudo whether the checksum covers the addresses, as those of TCP and UDP do
     */
    void endPacket(int checksumAt, boolean pseudo) {
        int packet = frameAt + ETHERNET_BYTES;
        int content = packet + IP_BYTES;
        int length = buffer.position() - content;
        long sum = 0;
        if (pseudo) {
            sum = (buffer.getInt(packet + 12) & 0xffffffffL)
                    + (buffer.getInt(packet + 16) & 0xffffffffL)
                    + (buffer.get(packet + 9) & 0xff)
                    + length;
        }
        short checksum = checksum(content, length, sum);
        buffer.putShort(content + checksumAt, checksum == 0 && pseudo ? -1 : checksum);
        end();
    }

    /** The sum of RFC 1071, four octets at a time: carries go round in the end. */
    private short checksum(int from, int length, long start) {
        long sum = start;
        int at = from;
        int to = from + length;
        for (; at + Integer.BYTES <= to; at += Integer.BYTES) {
            sum += (int) INTS.get(bytes, at) & 0xffffffffL;
        }
        for (int shift = 24; at < to; at++, shift -= 8) {
            sum += (bytes[at] & 0xffL) << shift;
        }
        while (sum >>> 16 != 0) {
            sum = (sum & 0xffff) + (sum >>> 16);
        }
        return (short) ~sum;
    }

    /** Writes a datagram. */
    void datagram(int from, int fromPort, int to, int toPort, ByteBuffer content) {
        int length = UDP_BYTES + content.remaining();
        if (length + IP_BYTES + ETHERNET_BYTES > FRAME_BYTES_MAX) {
            return;
        }
        beginPacket(UDP, from, to, length)
                .putShort((short) fromPort)
                .putShort((short) toPort)
                .putShort((short) length)
                .putShort((short) 0)
                .put(content);
        endPacket(6, true);
    }
}
