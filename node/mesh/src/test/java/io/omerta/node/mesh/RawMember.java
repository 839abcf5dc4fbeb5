package io.omerta.node.mesh;

import io.omerta.node.identity.NetworkKey;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/** A member with a session to a node on loopback, who seals what no node would. */
public final class RawMember implements AutoCloseable {
    private static final int TRIES = 200;
    private static final int PIECE_BYTES = 1_148;

    private final DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    private final byte[] room = new byte[Datagram.BYTES_SAFE];
    private final MeshContext context;
    private final Session session;
    private long messages;

    /** @param number of its name, from 1 to 255 */
    public RawMember(int number, NetworkKey key, int port) throws IOException {
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        socket.setSoTimeout(300);
        QuietHost host = new QuietHost(new Random(number)::nextBytes, System::currentTimeMillis);
        context = new MeshContext(SimulatedNode.identity(number), key, MeshSettings.DEFAULT, host, host);
        session = greet(host);
        awaitPong();
    }

    private Session greet(QuietHost host) throws IOException {
        Dial dial = Dial.stranger(context, 0, anybody -> true, 0);
        for (int i = 0; i < TRIES; i++) {
            dial.sendTo(List.of((InetSocketAddress) socket.getRemoteSocketAddress()));
            send(host.sent.removeLast());
            byte[] answer = receive();
            if (answer.length > 0 && answer[Datagram.TYPE_AT] == Datagram.STRANGER_ANSWER) {
                Session begun = dial.answered(
                        Datagram.STRANGER_ANSWER,
                        ByteBuffer.wrap(answer).getInt(Datagram.HEADER_BYTES),
                        Arrays.copyOfRange(answer, 13, answer.length - Datagram.MAC_BYTES),
                        0);
                send(begun.finish);
                return begun;
            }
        }
        throw new IOException("the node does not answer");
    }

    private void send(byte[] datagram) throws IOException {
        socket.send(new DatagramPacket(datagram, datagram.length));
    }

    private byte[] receive() throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[2_000], 2_000);
        try {
            socket.receive(packet);
            return Arrays.copyOf(packet.getData(), packet.getLength());
        } catch (SocketTimeoutException silent) {
            return new byte[0];
        }
    }

    private void seal(Consumer<ByteBuffer> frames) throws IOException {
        ByteBuffer datagram = Session.begin(room, room.length);
        frames.accept(datagram);
        send(Arrays.copyOf(room, session.seal(room, datagram.position())));
    }

    /** Waits until the node has read all that was sent before. */
    public void awaitPong() throws IOException {
        long token = ++messages;
        for (int i = 0; i < TRIES; i++) {
            seal(frames -> frames.put(Frame.PING).putLong(token));
            for (byte[] answer = receive(); answer.length > 0; answer = receive()) {
                ByteBuffer frames =
                        answer[Datagram.TYPE_AT] == Datagram.DATA ? session.open(answer, answer.length, context) : null;
                if (frames != null && frames.get() == Frame.PONG && frames.getLong() == token) {
                    return;
                }
            }
        }
        throw new IOException("the node does not answer");
    }

    /** Sends the frame of type 5 that older versions knew. */
    public void sendBulk() throws IOException {
        seal(frames -> frames.put(Frame.BULK).putShort((short) 1).putLong(-1));
    }

    /** Sends one datagram with the last byte of each of 50 messages of about a mebibyte. */
    public void beginLongMessages() throws IOException {
        seal(frames -> {
            for (int i = 0; i < 50; i++) {
                frames.put(Frame.PIECE).putLong(++messages).putInt(900 * PIECE_BYTES + 1);
                frames.putShort((short) 900).putInt(0).put((byte) 0);
            }
        });
    }

    /** Sends all but the first piece of a message of about a mebibyte. */
    public void leaveAMessageUnfinished() throws IOException {
        long number = ++messages;
        for (short index = 1; index < 900; index++) {
            short place = index;
            seal(frames -> frames.put(Frame.PIECE)
                    .putLong(number)
                    .putInt(900 * PIECE_BYTES)
                    .putShort(place)
                    .putInt(0)
                    .put(new byte[PIECE_BYTES]));
            if (index % 100 == 0) {
                awaitPong(); // or the node's socket overflows
            }
        }
    }

    /** Says that another node has the node's identity, since 1970. */
    public void claimATwin() throws IOException {
        seal(frames -> frames.put(Frame.TWIN)
                .putLong(0)
                .put(Addresses.encode(new InetSocketAddress(InetAddress.getLoopbackAddress(), 9))));
    }

    @Override
    public void close() {
        socket.close();
    }
}
