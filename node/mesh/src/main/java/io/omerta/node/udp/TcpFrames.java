package io.omerta.node.udp;

import io.netty.buffer.ByteBuf;
import java.util.function.ObjIntConsumer;

/** Splits a TCP byte stream into datagrams, each of which follows its length in two bytes. Holds at most one. */
final class TcpFrames {
    private final byte[] datagram;
    private int lengthBytes;
    private int length;
    private int filled;

    TcpFrames(int datagramBytesMax) {
        this.datagram = new byte[datagramBytesMax];
    }

    /** Passes on each complete datagram with its length. Returns false, for good, once a length is impossible. */
    boolean read(ByteBuf bytes, ObjIntConsumer<byte[]> receiver) {
        while (true) {
            for (; lengthBytes < Short.BYTES; lengthBytes++) {
                if (!bytes.isReadable()) {
                    return true;
                }
                length = length << Byte.SIZE | bytes.readUnsignedByte();
            }
            if (length == 0 || length > datagram.length) {
                return false;
            }
            int count = Math.min(length - filled, bytes.readableBytes());
            bytes.readBytes(datagram, filled, count);
            filled += count;
            if (filled < length) {
                return true;
            }
            int complete = length;
            lengthBytes = 0;
            length = 0;
            filled = 0;
            receiver.accept(datagram, complete);
        }
    }
}
