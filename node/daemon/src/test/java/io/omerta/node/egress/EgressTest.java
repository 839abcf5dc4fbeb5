package io.omerta.node.egress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.DuplexChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.omerta.node.guest.Addresses;
import io.omerta.node.stream.Reason;
import io.omerta.node.stream.Stream;
import io.omerta.node.stream.Target;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sockets that a consumer opens for a machine, which is the end of a tunnel here, to a server that takes its time. */
@Timeout(120)
class EgressTest {
    private static final int SOCKETS = 1_000;

    private final Sockets sockets = new Sockets(SOCKETS);
    private ServerSocket server;
    private TunnelEnds ends;

    @BeforeEach
    void open() throws Exception {
        server = new ServerSocket();
        server.setReceiveBufferSize(4 << 10);
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1);
        ends = new TunnelEnds(List.of("none", "local:" + server.getLocalPort()), sockets);
    }

    @AfterEach
    void close() throws Exception {
        ends.close();
        server.close();
    }

    @Test
    void whoEndsItsOwnSideEarlyStillGetsAllThatTheMachineHasSent() throws Exception {
        DuplexChannel channel = (DuplexChannel) new Bootstrap()
                .group(ends.consumer.loop())
                .channel(NioSocketChannel.class)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.SO_SNDBUF, 4 << 10)
                .handler(new ChannelInboundHandlerAdapter())
                .connect(server.getLocalSocketAddress())
                .sync()
                .channel();
        ends.consumer.run(() -> ends.egress.call(80, channel, reason -> {}));
        ends.await(() -> !ends.machine.asked.isEmpty());
        Stream stream = ends.inMachine(() -> {
            Stream asked = ends.machine.asked.get(0);
            asked.accept();
            asked.write(ByteBuffer.allocate(60_000));
            asked.end();
            return asked;
        });
        try (Socket program = server.accept()) {
            assertEquals(0, program.getInputStream().read());
            ends.await(stream::isDelivered);

            program.shutdownOutput();
            ends.await(stream::hasWholeContent);

            assertEquals(59_999, program.getInputStream().readAllBytes().length);
        }
    }

    private static long openFiles() {
        return ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getOpenFileDescriptorCount();
    }

    @Test
    void aConnectionThatTheMachineGivesUpLeavesNoSocketThatWaits() throws Exception {
        Target target = new Target(Addresses.CONSUMER, server.getLocalPort());
        long before = openFiles();

        for (int i = 0; i < 600; i++) {
            Stream stream = ends.inMachine(() -> {
                Stream asking = ends.line.tunnel.open(target, System.nanoTime());
                asking.reset(Reason.ABORTED);
                return asking;
            });
            assertFalse(stream.isOpen());
        }
        ends.await(() -> ends.line.tunnel.size() == 0);

        for (int i = 0; i < 1_000 && openFiles() - before >= 300; i++) {
            Thread.sleep(10); // the system is told at the thread's next turn; an attempt would last for 30 s
        }
        assertTrue(openFiles() - before < 300, openFiles() - before + " sockets");
    }

    @Test
    void machinesGetOnlyTheSocketsThatTheNodeCanSpare() throws Exception {
        List<NioSocketChannel> ofOthers = new ArrayList<>();
        try {
            while (ofOthers.size() < SOCKETS - 1) {
                ofOthers.add(sockets.forConnection());
            }
            Stream last = ends.connect(Addresses.CONSUMER, server.getLocalPort());
            Stream beyond = ends.connect(Addresses.CONSUMER, server.getLocalPort());
            assertTrue(ends.inMachine(last::isOpen));
            assertEquals(Reason.TOO_MANY, ends.inMachine(() -> ends.machine.resets.get(beyond)));
            assertTrue(ends.inConsumer(ends.traffic::refusals).toString().contains("ulimit -n"));

            ends.inMachine(() -> {
                last.reset(Reason.ABORTED);
                return true;
            });
            ends.await(() -> ends.line.tunnel.size() == 0);

            assertTrue(ends.inMachine(ends.connect(Addresses.CONSUMER, server.getLocalPort())::isOpen));
        } finally {
            ofOthers.forEach(channel -> channel.unsafe().closeForcibly());
        }
    }

    @Test
    void socketsThatComeAndGoFasterThanTheSystemHearsOfItAreBoundedToo() throws Exception {
        Sockets few = new Sockets(2);
        Callable<Integer> flood = () -> {
            int made = 0;
            for (Channel each = few.forDatagrams(); each != null && made < 1_000; each = few.forDatagrams()) {
                ChannelFuture unused =
                        ends.consumer.loop().register(each).channel().close();
                made++;
            }
            return made;
        };

        assertEquals(2 + Sockets.LINGERING_MAX, ends.inConsumer(flood));

        // What another thread schedules overtakes earlier timers if the loop comes to it late.
        Future<Integer> later = ends.inConsumer(() -> ends.consumer.loop().schedule(flood, 10, TimeUnit.MILLISECONDS));
        assertEquals(2 + Sockets.LINGERING_MAX, later.get());
    }

    @ParameterizedTest
    @CsvSource({"256, 64", "1024, 512", "524288, 523776", "-1, 2147483647", "9223372036854775807, 2147483647"})
    void theNodeKeepsFilesForItself(long filesMax, int forMachines) {
        assertEquals(forMachines, Sockets.allowedBy(filesMax));
    }

    @Test
    void aQuietConnectionIsKeptAlive() {
        NioSocketChannel socket = sockets.forConnection();
        try {
            assertTrue(socket.config().isKeepAlive());
            assertEquals(60, socket.config().getOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE)));
        } finally {
            socket.unsafe().closeForcibly();
        }
    }
}
