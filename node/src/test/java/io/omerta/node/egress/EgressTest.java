package io.omerta.node.egress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.DuplexChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.omerta.node.guest.Addresses;
import io.omerta.node.stream.Reason;
import io.omerta.node.stream.Stream;
import io.omerta.node.stream.Target;
import io.omerta.node.stream.UnreliableLink.Ears;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The sockets that a consumer opens for a machine, which is the end of a tunnel here, to a server that takes its time. */
@Timeout(120)
class EgressTest {
    private static final PeerId PEER = PeerId.of(new byte[PeerId.BYTES]);
    private static final Hash SESSION = Hash.of(new byte[Hash.BYTES]);

    private static final class Machine extends Ears implements Tunnels.Worker {}

    private final AtomicReference<Tunnels> toProvider = new AtomicReference<>();
    private final Tunnels consumer =
            new Tunnels((to, message) -> toProvider.get().received(PEER, message, 0));
    private final Tunnels provider = new Tunnels((to, message) -> consumer.received(PEER, message, 0));
    private final Machine machine = new Machine();
    private ServerSocket server;
    private Tunnels.Line line;
    private Egress egress;

    @BeforeEach
    void open() throws Exception {
        toProvider.set(provider);
        server = new ServerSocket();
        server.setReceiveBufferSize(4 << 10);
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1);
        line = provider.loop()
                .submit(() -> provider.open(SESSION, PEER, true, machine))
                .get();
        egress = consumer.loop()
                .submit(() -> Egress.open(
                        consumer,
                        SESSION,
                        PEER,
                        EgressRules.of(List.of("none", "local:" + server.getLocalPort())),
                        name -> List.of(),
                        Runnable::run,
                        (nonce, key, signature) -> {}))
                .get();
    }

    @AfterEach
    void close() throws Exception {
        consumer.close();
        provider.close();
        server.close();
    }

    private <T> T inMachine(Callable<T> action) throws Exception {
        T result = provider.loop().submit(action).get();
        provider.run(() -> {});
        return result;
    }

    private void await(Callable<Boolean> condition) throws Exception {
        while (!inMachine(condition)) {
            Thread.sleep(2);
        }
    }

    @Test
    void whoEndsItsOwnSideEarlyStillGetsAllThatTheMachineHasSent() throws Exception {
        DuplexChannel channel = (DuplexChannel) new Bootstrap()
                .group(consumer.loop())
                .channel(NioSocketChannel.class)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.SO_SNDBUF, 4 << 10)
                .handler(new ChannelInboundHandlerAdapter())
                .connect(server.getLocalSocketAddress())
                .sync()
                .channel();
        consumer.run(() -> egress.call(80, channel, reason -> {}));
        await(() -> !machine.asked.isEmpty());
        Stream stream = inMachine(() -> {
            Stream asked = machine.asked.get(0);
            asked.accept();
            asked.write(ByteBuffer.allocate(60_000));
            asked.end();
            return asked;
        });
        try (Socket program = server.accept()) {
            assertEquals(0, program.getInputStream().read());
            Thread.sleep(200); // the end follows the data

            program.shutdownOutput();
            await(stream::hasWholeContent);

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
            Stream stream = inMachine(() -> {
                Stream asking = line.tunnel.open(target, System.nanoTime());
                asking.reset(Reason.ABORTED);
                return asking;
            });
            assertFalse(stream.isOpen());
        }
        await(() -> line.tunnel.size() == 0);

        for (int i = 0; i < 1_000 && openFiles() - before >= 300; i++) {
            Thread.sleep(10); // the system is told at the thread's next turn; an attempt would last for 30 s
        }
        assertTrue(openFiles() - before < 300, openFiles() - before + " sockets");
    }
}
