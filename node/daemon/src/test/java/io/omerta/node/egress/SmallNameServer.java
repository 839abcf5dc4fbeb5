package io.omerta.node.egress;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * On the loopback. By the first letter of a name it knows none ({@code n}), fails ({@code f}), has a record that is too long for a
 * datagram ({@code l}), has no record of the type ({@code e}), or else the one that {@link #data} gives.
 */
final class SmallNameServer implements AutoCloseable {
    static final int LONG_BYTES = 3_000;

    final List<Integer> askedTypes = new CopyOnWriteArrayList<>();
    private final DatagramSocket datagrams;
    private final ServerSocket connections;

    private interface Serving {
        void next() throws IOException;
    }

    private SmallNameServer(DatagramSocket datagrams, ServerSocket connections) {
        this.datagrams = datagrams;
        this.connections = connections;
    }

    static SmallNameServer start() throws IOException {
        while (true) {
            DatagramSocket datagrams = new DatagramSocket(0, InetAddress.getLoopbackAddress());
            try {
                SmallNameServer server = new SmallNameServer(
                        datagrams, new ServerSocket(datagrams.getLocalPort(), 10, InetAddress.getLoopbackAddress()));
                serve(server::answerDatagram);
                serve(server::answerConnection);
                return server;
            } catch (BindException taken) {
                datagrams.close();
            }
        }
    }

    private static void serve(Serving serving) {
        new Thread(() -> {
                    try {
                        while (true) {
                            serving.next();
                        }
                    } catch (IOException closed) {
                        // The test is over.
                    }
                })
                .start();
    }

    InetSocketAddress address() {
        return (InetSocketAddress) datagrams.getLocalSocketAddress();
    }

    private void answerDatagram() throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[512], 512);
        datagrams.receive(packet);
        packet.setData(answer(Arrays.copyOf(packet.getData(), packet.getLength()), true));
        datagrams.send(packet);
    }

    private void answerConnection() throws IOException {
        try (Socket socket = connections.accept()) {
            DataInputStream input = new DataInputStream(socket.getInputStream());
            byte[] answer = answer(input.readNBytes(input.readUnsignedShort()), false);
            socket.getOutputStream().write(new byte[] {(byte) (answer.length >> 8), (byte) answer.length});
            socket.getOutputStream().write(answer);
        }
    }

    /** Of MX, TXT and SRV, or else an address. */
    static byte[] data(int type) {
        return HexFormat.of()
                .parseHex(
                        switch (type) {
                            case 15 -> "000a016d016f00";
                            case 16 -> "03616263";
                            case 33 -> "000100020003016d016f00";
                            default -> "01020304";
                        });
    }

    private byte[] answer(byte[] question, boolean isDatagram) {
        short type = ByteBuffer.wrap(question).getShort(question.length - 4);
        askedTypes.add((int) type);
        byte letter = question[13];
        int flags = 0x8180 | (letter == 'n' ? 3 : letter == 'f' ? 2 : letter == 'l' && isDatagram ? 0x200 : 0);
        if (flags != 0x8180 || letter == 'e') {
            return ByteBuffer.wrap(question).putShort(2, (short) flags).array();
        }
        byte[] data = letter == 'l' ? new byte[LONG_BYTES] : data(type);
        return ByteBuffer.allocate(question.length + 12 + data.length)
                .put(question)
                .putShort(2, (short) flags)
                .putShort(6, (short) 1)
                .putShort((short) 0xc00c)
                .putShort(type)
                .putShort((short) 1)
                .putInt(60)
                .putShort((short) data.length)
                .put(data)
                .array();
    }

    @Override
    public void close() throws IOException {
        datagrams.close();
        connections.close();
    }
}
