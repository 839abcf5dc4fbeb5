package io.omerta.node.udp;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.util.concurrent.Future;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.Identity;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.link.LinkListener;
import io.omerta.node.mesh.Drop;
import io.omerta.node.mesh.MeshCore;
import io.omerta.node.mesh.MeshSettings;
import io.omerta.node.mesh.QuietHost;
import io.omerta.node.mesh.RawMember;
import io.omerta.node.noise.StaticKey;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On real sockets, on the loopback interface alone. */
class UdpMeshTest {
    private static final NetworkKey NETWORK = new NetworkKey(new byte[32]);
    private static final long PATIENCE_SECONDS = 30;

    private final List<UdpMesh> open = new ArrayList<>();

    @TempDir
    private Path folder;

    private static final class Events implements LinkListener {
        final BlockingQueue<byte[]> messages = new LinkedBlockingQueue<>();
        final BlockingQueue<PeerId> joined = new LinkedBlockingQueue<>();
        final BlockingQueue<PeerId> left = new LinkedBlockingQueue<>();
        final BlockingQueue<String> unknownHosts = new LinkedBlockingQueue<>();

        @Override
        public void received(PeerId from, byte[] message) {
            messages.add(message);
        }

        @Override
        public void hostUnknown(String host) {
            unknownHosts.add(host);
        }

        @Override
        public void joined(PeerId peer) {
            joined.add(peer);
        }

        @Override
        public void left(PeerId peer) {
            left.add(peer);
        }
    }

    private static Identity identity(int number) {
        byte[] secret = new byte[32];
        Arrays.fill(secret, (byte) number);
        return new Identity(KeyPair.ofPrivateKey(secret), StaticKey.ofPrivateKey(secret));
    }

    private UdpMesh open(int number, int port, Events events, Path peersFile, BootstrapPeer... bootstrap)
            throws IOException {
        return open(
                number, new InetSocketAddress(InetAddress.getLoopbackAddress(), port), events, peersFile, bootstrap);
    }

    private UdpMesh open(int number, InetSocketAddress bind, Events events, Path peersFile, BootstrapPeer... bootstrap)
            throws IOException {
        UdpSettings settings = new UdpSettings(bind, List.of(bootstrap), peersFile, MeshSettings.DEFAULT);
        UdpMesh mesh = UdpMesh.open(identity(number), NETWORK, settings, events);
        open.add(mesh);
        return mesh;
    }

    private static BootstrapPeer address(int number, UdpMesh mesh) {
        return new BootstrapPeer(identity(number).peerId().toHex(), "127.0.0.1", mesh.port());
    }

    private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        T element = queue.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
        assertTrue(element != null, "nothing came");
        return element;
    }

    @AfterEach
    void closeAll() {
        open.forEach(UdpMesh::close);
    }

    @Test
    void aHostThatCannotBeLookedUpIsTold() throws Exception {
        Events events = new Events();
        String host = "fe80::1%nowhere"; // no name server is asked about it
        open(1, 0, events, null, new BootstrapPeer("", host, 1));
        assertEquals(host, next(events.unknownHosts));
    }

    @Test
    void messagesAndRequestsCrossRealSockets() throws Exception {
        Events first = new Events();
        Events second = new Events();
        UdpMesh a = open(1, 0, first, null);
        UdpMesh b = open(2, 0, second, null, address(1, a));
        assertEquals(identity(2).peerId(), next(first.joined));
        assertEquals(identity(1).peerId(), next(second.joined));

        byte[] message = new byte[b.messageBytesMax()];
        Arrays.fill(message, (byte) 7);
        b.send(identity(1).peerId(), message);
        assertArrayEquals(message, next(first.messages));

        a.onRequest((from, content, answer) -> answer.accept(new byte[] {(byte) (content[0] + 1)}));
        byte[] answer = b.request(identity(1).peerId(), new byte[] {41}, Duration.ofSeconds(PATIENCE_SECONDS))
                .get();
        assertArrayEquals(new byte[] {42}, answer);

        assertEquals(1, a.status().get().peers().size());
        b.close();
        assertEquals(identity(2).peerId(), next(first.left));
    }

    /** Strangers are answered after each read, so that a read has to take all that has come from peers. */
    @Test
    void whatHasArrivedTogetherIsReadTogether() throws Exception {
        AtomicInteger reads = new AtomicInteger();
        CountDownLatch datagrams = new CountDownLatch(200);
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        Channel channel = MeshSockets.socket(loop, 1452, new SimpleChannelInboundHandler<DatagramPacket>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
                        datagrams.countDown();
                    }

                    @Override
                    public void channelReadComplete(ChannelHandlerContext context) {
                        reads.incrementAndGet();
                    }
                })
                .channel(NioDatagramChannel.class)
                .option(ChannelOption.SO_RCVBUF, 1 << 20)
                .option(ChannelOption.AUTO_READ, false)
                .bind(InetAddress.getLoopbackAddress(), 0)
                .sync()
                .channel();
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            for (int i = 0; i < 200; i++) {
                socket.send(new java.net.DatagramPacket(new byte[100], 100, channel.localAddress()));
            }
            channel.config().setAutoRead(true);
            assertTrue(datagrams.await(PATIENCE_SECONDS, TimeUnit.SECONDS));
            assertTrue(reads.get() <= 1 + 200 / MeshSockets.DATAGRAMS_PER_READ, reads + " reads");
        } finally {
            channel.close().sync();
            Future<?> unused = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }

    @Test
    void nodesAlsoMeetOverIpv6() throws Exception {
        InetAddress loopback = InetAddress.getByName("::1");
        assumeTrue(NetworkInterface.getByInetAddress(loopback) != null, "this machine has no IPv6");
        Events first = new Events();
        UdpMesh a = open(1, new InetSocketAddress(loopback, 0), first, null);
        open(2, new InetSocketAddress(loopback, 0), new Events(), null, new BootstrapPeer("", "::1", a.port()));
        assertEquals(identity(2).peerId(), next(first.joined));
    }

    @Test
    void aFailingListenerDoesNotStopTheMesh() throws Exception {
        Events second = new Events();
        UdpMesh a = open(1, 0, new Events(), null);
        UdpMesh b = open(2, 0, second, null, address(1, a));
        next(second.joined);
        a.onRequest((from, content, answer) -> {
            if (content.length == 0) {
                throw new IllegalStateException("on purpose");
            }
            answer.accept(content);
        });
        assertThrows(
                ExecutionException.class, () -> b.request(identity(1).peerId(), new byte[0], Duration.ofMillis(300))
                        .get());
        byte[] question = {1};
        assertArrayEquals(
                question,
                b.request(identity(1).peerId(), question, Duration.ofSeconds(PATIENCE_SECONDS))
                        .get());
    }

    @Test
    void aNodeThatStartsAgainNeedsNobodyToBeginWith() throws Exception {
        Path file = folder.resolve("peers");
        Events first = new Events();
        UdpMesh a = open(1, 0, first, null);
        UdpMesh b = open(2, 0, new Events(), file, address(1, a));
        next(first.joined);
        while (b.status().get().peers().stream().noneMatch(peer -> peer.connected())
                || a.status().get().announced().isEmpty()) {
            Thread.sleep(20);
        }
        // The announcement was sent before this question, so it has arrived when the answer has.
        a.time(identity(2).peerId(), Duration.ofSeconds(30)).get();
        b.close();
        assertTrue(Files.size(file) > 100, "nothing is remembered");
        Events again = new Events();
        open(2, 0, again, file);
        assertEquals(identity(1).peerId(), next(again.joined));
    }

    @Test
    void aPortInUseIsSaidInOneLine() throws Exception {
        UdpMesh a = open(1, 0, new Events(), null);
        String message = assertThrows(IOException.class, () -> open(2, a.port(), new Events(), null))
                .getMessage();
        assertEquals(1, message.lines().count());
        assertTrue(message.contains(":" + a.port()) && message.contains("another program uses the port"), message);
    }

    @Test
    void bulkFramesOfOlderVersionsAreIgnored() throws Exception {
        UdpMesh mesh = open(1, 0, new Events(), null);
        try (RawMember older = new RawMember(2, NETWORK, mesh.port())) {
            older.sendBulk();
            older.awaitPong();
        }
        assertEquals(0, mesh.status().get().drops().get(Drop.MALFORMED));
    }

    @Test
    void udpGoesOnIfTheTcpPortIsBusy() throws Exception {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Events events = new Events();
            UdpMesh a = open(1, other.getLocalPort(), events, null);
            assertTrue(a.tcpProblem().isPresent());
            assertEquals(
                    Optional.empty(),
                    open(2, 0, new Events(), null, address(1, a)).tcpProblem());
            assertEquals(identity(2).peerId(), next(events.joined));
        }
    }

    @Test
    void aFailedLookUpIsRepeatedWithinSeconds() throws Exception {
        QuietHost host = new QuietHost(new Random(1)::nextBytes, () -> 0);
        MeshCore core = new MeshCore(identity(1), NETWORK, MeshSettings.DEFAULT, host, host, 1);
        AtomicInteger lookUps = new AtomicInteger();
        BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
        Seeds seeds = new Seeds(
                UdpSettings.onPort(0, List.of(new BootstrapPeer("", "late.test", 1))),
                identity(1).peerId(),
                name -> {
                    if (lookUps.incrementAndGet() < 3) {
                        throw new UnknownHostException(name);
                    }
                    return new InetAddress[] {InetAddress.getLoopbackAddress()};
                },
                tasks::add,
                name -> {});
        try {
            seeds.start(core, () -> 1);
            while (core.obstacles().isEmpty()) {
                next(tasks).run();
            }
            assertEquals(3, lookUps.get());
            assertEquals(List.of(), seeds.unknownHosts());
            seeds.set(core, List.of(), () -> 1);
            while (!core.obstacles().isEmpty()) {
                next(tasks).run();
            }
        } finally {
            seeds.close();
        }
    }
}
