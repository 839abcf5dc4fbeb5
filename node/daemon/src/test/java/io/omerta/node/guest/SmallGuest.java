package io.omerta.node.guest;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A machine that speaks frames and little else: it answers ARP, opens and takes connections, and keeps to the window that it is
 * given. What it sends, it builds by itself, so that a fault in {@link Frames} does not cancel out.
 */
public final class SmallGuest {
    private static final int WINDOW = 60_000;
    private static final int MSS = 9_000;

    /** One connection, as the machine sees it. */
    public static final class Socket {
        final int port;
        final int other;
        final int otherPort;
        int sent;
        int acknowledged;
        int expected;
        int allowedUpTo;
        public boolean open;
        public boolean refused;
        public boolean ended;
        public boolean closing;
        boolean endSent;
        final ByteArrayOutputStream received = new ByteArrayOutputStream();
        private byte[] toSend = new byte[0];
        private int begin;

        Socket(int port, int other, int otherPort) {
            this.port = port;
            this.other = other;
            this.otherPort = otherPort;
        }

        /** Sends all of it, then an end. */
        public void send(byte[] content) {
            toSend = content;
            closing = true;
        }

        public byte[] received() {
            return received.toByteArray();
        }
    }

    private final int address;
    private final Consumer<ByteBuffer> wire;
    private final Map<Long, Socket> sockets = new HashMap<>();
    public final List<byte[]> datagrams = new ArrayList<>();
    public final List<Integer> listening = new ArrayList<>();
    public final List<Socket> called = new ArrayList<>();
    public boolean silent;
    private boolean forgetful;
    private int nextPort = 40_000;

    public SmallGuest(int address, Consumer<ByteBuffer> wire) {
        this.address = address;
        this.wire = wire;
    }

    public Socket connect(int to, int port) {
        Socket socket = new Socket(nextPort++, to, port);
        socket.begin = nextPort * 7_777_777;
        sockets.put(Connection.key(socket.port, to, port), socket);
        segment(socket, Segment.SYN, socket.begin, new byte[] {2, 4, MSS >> 8, (byte) MSS, 1, 3, 3, 0}, new byte[0]);
        return socket;
    }

    /** Forgets a connection without a word, and from now on resets what it does not know. */
    public void forget(Socket socket) {
        sockets.values().remove(socket);
        forgetful = true;
    }

    private void segment(Socket socket, int flags, int sequence, byte[] options, byte[] content) {
        ByteBuffer segment = ByteBuffer.allocate(20 + options.length + content.length)
                .putShort((short) socket.port)
                .putShort((short) socket.otherPort)
                .putInt(sequence)
                .putInt(socket.expected)
                .putShort((short) ((20 + options.length) / 4 << 12 | flags))
                .putShort((short) WINDOW)
                .putInt(0)
                .put(options)
                .put(content);
        packet(6, address, socket.other, segment.flip());
    }

    public void packet(int protocol, int from, int to, ByteBuffer content) {
        ByteBuffer frame = ByteBuffer.allocate(34 + content.remaining())
                .put(new byte[12])
                .putShort((short) 0x0800)
                .putShort((short) 0x4500)
                .putShort((short) (20 + content.remaining()))
                .putInt(0x4000)
                .put((byte) 64)
                .put((byte) protocol)
                .putShort((short) 0)
                .putInt(from)
                .putInt(to)
                .put(content);
        wire.accept(frame.flip());
    }

    public void datagram(int fromPort, int to, int port, byte[] content) {
        packet(
                17,
                address,
                to,
                ByteBuffer.allocate(8 + content.length)
                        .putShort((short) fromPort)
                        .putShort((short) port)
                        .putShort((short) (8 + content.length))
                        .putShort((short) 0)
                        .put(content)
                        .flip());
    }

    /** Takes frames as they come through the socket. */
    public void receive(ByteBuffer frames) {
        while (frames.hasRemaining()) {
            int length = frames.getInt();
            ByteBuffer frame = frames.slice(frames.position(), length);
            frames.position(frames.position() + length);
            if (!silent) {
                take(frame);
            }
        }
    }

    private void take(ByteBuffer frame) {
        if (frame.getShort(12) == 0x0806) {
            if (frame.getShort(20) == 1 && frame.getInt(38) == address) {
                ByteBuffer answer = ByteBuffer.allocate(42).put(new byte[12]).putShort((short) 0x0806);
                answer.putInt(0x00010800)
                        .putInt(0x06040002)
                        .put(new byte[6])
                        .putInt(address)
                        .put(new byte[6]);
                wire.accept(answer.putInt(frame.getInt(28)).flip());
            }
            return;
        }
        ByteBuffer packet = frame.slice(14, frame.capacity() - 14);
        requireChecksum(packet, 0, 20, 0);
        int protocol = packet.get(9);
        int length = packet.capacity() - 20;
        if (protocol != 1) {
            long pseudo = (packet.getInt(12) & 0xffffffffL) + (packet.getInt(16) & 0xffffffffL) + protocol + length;
            requireChecksum(packet, 20, length, pseudo);
        }
        if (protocol == 17) {
            byte[] content = new byte[length - 8];
            packet.get(28, content);
            datagrams.add(content);
        } else if (protocol == 6) {
            segment(packet.getInt(12), packet.slice(20, length));
        }
    }

    private static void requireChecksum(ByteBuffer packet, int from, int length, long start) {
        long sum = start;
        for (int i = 0; i < length; i++) {
            sum += (packet.get(from + i) & 0xffL) << (i % 2 == 0 ? 8 : 0);
        }
        while (sum >>> 16 != 0) {
            sum = (sum & 0xffff) + (sum >>> 16);
        }
        if (sum != 0xffff) {
            throw new AssertionError("a packet has a wrong checksum");
        }
    }

    private void segment(int from, ByteBuffer segment) {
        int fromPort = Short.toUnsignedInt(segment.getShort(0));
        int port = Short.toUnsignedInt(segment.getShort(2));
        int sequence = segment.getInt(4);
        int flags = segment.get(13);
        int header = (segment.get(12) >> 4 & 15) * 4;
        Socket socket = sockets.get(Connection.key(port, from, fromPort));
        if ((flags & 18) == 2) {
            socket = new Socket(port, from, fromPort);
            socket.expected = sequence + 1;
            if (!listening.contains(port)) {
                segment(socket, Segment.RST | Segment.ACK, 0, new byte[0], new byte[0]);
                return;
            }
            sockets.put(Connection.key(port, from, fromPort), socket);
            called.add(socket);
            segment(
                    socket,
                    Segment.SYN | Segment.ACK,
                    0,
                    new byte[] {2, 4, MSS >> 8, (byte) MSS, 1, 3, 3, 0},
                    new byte[0]);
            return;
        }
        if (socket == null) {
            if (forgetful && (flags & Segment.RST) == 0) {
                segment(new Socket(port, from, fromPort), Segment.RST, segment.getInt(8), new byte[0], new byte[0]);
            }
            return;
        }
        if ((flags & Segment.RST) != 0) {
            socket.refused = true;
            sockets.values().remove(socket);
            return;
        }
        int window = Short.toUnsignedInt(segment.getShort(14));
        if ((flags & Segment.SYN) != 0) {
            socket.expected = sequence + 1;
            segment(socket, Segment.ACK, socket.begin + 1, new byte[0], new byte[0]);
        } else {
            window <<= 7;
        }
        socket.open = true;
        socket.acknowledged = Math.max(socket.acknowledged, segment.getInt(8) - socket.begin - 1);
        socket.allowedUpTo = Math.max(socket.allowedUpTo, segment.getInt(8) - socket.begin - 1 + window);
        int length = segment.capacity() - header;
        if (length > 0 || (flags & Segment.FIN) != 0) {
            if (sequence == socket.expected) {
                byte[] content = new byte[length];
                segment.get(header, content);
                socket.received.writeBytes(content);
                socket.expected += length;
                if ((flags & Segment.FIN) != 0) {
                    socket.expected++;
                    socket.ended = true;
                }
            }
            segment(
                    socket,
                    Segment.ACK,
                    socket.begin + 1 + socket.sent + (socket.endSent ? 1 : 0),
                    new byte[0],
                    new byte[0]);
        }
    }

    /** Sends what it may. */
    public void flush() {
        for (Socket socket : List.copyOf(sockets.values())) {
            while (socket.open && socket.closing && !socket.endSent) {
                int length = Math.min(MSS, Math.min(socket.toSend.length, socket.allowedUpTo) - socket.sent);
                boolean end = socket.sent + Math.max(0, length) == socket.toSend.length;
                if (length <= 0 && !end) {
                    break;
                }
                byte[] content = new byte[Math.max(0, length)];
                System.arraycopy(socket.toSend, socket.sent, content, 0, content.length);
                segment(
                        socket,
                        Segment.ACK | (end ? Segment.FIN : 0),
                        socket.begin + 1 + socket.sent,
                        new byte[0],
                        content);
                socket.sent += content.length;
                socket.endSent = end;
            }
        }
    }
}
