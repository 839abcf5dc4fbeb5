package io.omerta.node.udp;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.omerta.node.mesh.Arrival;
import io.omerta.node.mesh.TcpOutcome;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Slow, silent and broken TCP clients on loopback. A datagram that starts with 1 counts as authentic here. */
@Timeout(120)
class TcpFallbackTest implements TcpFallback.Receiver {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final AtomicLong clock = new AtomicLong();
    private final TcpFallback tcp = new TcpFallback(loop, LOOPBACK, 1452, clock::get, this);
    private final BlockingQueue<InetSocketAddress> senders = new LinkedBlockingQueue<>();
    private final BlockingQueue<TcpOutcome> outcomes = new LinkedBlockingQueue<>();
    private final List<Socket> clients = new ArrayList<>();
    private final int port =
            ((InetSocketAddress) tcp.listen(0).syncUninterruptibly().channel().localAddress()).getPort();

    @Override
    public Arrival received(InetSocketAddress from, byte[] datagram, int length) {
        senders.add(from);
        return datagram[0] == 1 ? Arrival.AUTHENTIC : Arrival.DROPPED;
    }

    @Override
    public void receivedAll() {}

    @Override
    public void closed(InetSocketAddress address, TcpOutcome outcome) {
        outcomes.add(outcome);
    }

    @AfterEach
    void close() throws IOException {
        for (Socket client : clients) {
            client.close();
        }
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private Socket client(String hex) throws IOException {
        Socket client = new Socket(LOOPBACK, port);
        clients.add(client);
        client.setSoTimeout(60_000);
        client.getOutputStream().write(HexFormat.of().parseHex(hex));
        return client;
    }

    private void onLoop(Runnable action) {
        loop.submit(action).syncUninterruptibly();
    }

    private void pass(long nanos) {
        onLoop(() -> {
            clock.addAndGet(nanos);
            tcp.expire();
        });
    }

    private void assertServed(Socket client) throws IOException {
        onLoop(() -> {
            tcp.send((InetSocketAddress) client.getLocalSocketAddress(), false, new byte[] {7}, 1);
            tcp.flush();
        });
        assertArrayEquals(new byte[] {0, 1, 7}, client.getInputStream().readNBytes(3));
    }

    @Test
    void garbageIsDisconnectedWithoutAnAnswer() throws IOException {
        for (String hex : List.of("0000", "05ad", "474554202f", "000109".repeat(40))) {
            assertEquals(-1, client(hex).getInputStream().read(), hex);
        }
    }

    @Test
    void silentAndSlowClientsEndBeforeAnIdleMember() throws Exception {
        Socket silent = client("");
        Socket slow = client("0400aa");
        Socket member = client("000101");
        senders.take();
        pass(TcpFallback.PROBATION_NANOS);
        assertEquals(-1, silent.getInputStream().read());
        assertEquals(-1, slow.getInputStream().read());
        assertServed(member);
        pass(TcpFallback.IDLE_NANOS);
        assertEquals(-1, member.getInputStream().read());
    }

    @Test
    void aFloodDisplacesOnlyItself() throws Exception {
        Socket member = client("000101");
        senders.take();
        for (int i = 0; i < TcpFallback.ON_PROBATION_MAX + 20; i++) {
            client("");
        }
        for (Socket early : clients.subList(1, 21)) {
            assertEquals(-1, early.getInputStream().read());
        }
        Socket newcomer = client("000101");
        senders.take();
        assertServed(member);
        assertServed(newcomer);
    }

    @Test
    void datagramsForAClientThatDoesNotReadAreDroppedWhole() throws Exception {
        Socket client = client("000101");
        InetSocketAddress address = senders.take();
        onLoop(() -> IntStream.range(0, 50_000).forEach(i -> tcp.send(address, false, new byte[1000], 1000)));
        DataInputStream input = new DataInputStream(client.getInputStream());
        int arrived = 0;
        for (int length = input.readUnsignedShort(); length != 1; length = input.readUnsignedShort()) {
            assertEquals(1000, input.readNBytes(length).length);
            if (++arrived % 20 == 0) {
                onLoop(() -> {
                    tcp.send(address, false, new byte[1], 1);
                    tcp.flush();
                });
            }
        }
        assertTrue(arrived < 25_000, arrived + " were queued");
    }

    @Test
    void aRefusedConnectionIsReported() throws Exception {
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(LOOPBACK, 0));
            onLoop(() -> tcp.send((InetSocketAddress) notListening.getLocalSocketAddress(), true, new byte[1], 1));
            while (outcomes.isEmpty()) {
                Thread.sleep(10);
                pass(0);
            }
            assertEquals(TcpOutcome.REFUSED, outcomes.take());
        }
    }

    @Test
    void framesSurviveAnySegmentation() {
        Random random = new Random(1);
        ByteBuf stream = Unpooled.buffer();
        List<ByteBuffer> sent = new ArrayList<>();
        List<ByteBuffer> read = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            byte[] datagram = new byte[1 + random.nextInt(i % 2 == 0 ? 3 : 1452)];
            random.nextBytes(datagram);
            sent.add(ByteBuffer.wrap(datagram));
            stream.writeShort(datagram.length).writeBytes(datagram);
        }
        TcpFrames frames = new TcpFrames(1452);
        while (stream.isReadable()) {
            int count = Math.min(stream.readableBytes(), random.nextInt(1 << random.nextInt(12)));
            assertTrue(frames.read(
                    stream.readSlice(count),
                    (bytes, length) -> read.add(ByteBuffer.wrap(Arrays.copyOf(bytes, length)))));
        }
        assertEquals(sent, read);
    }
}
