package io.omerta.node.egress;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.omerta.node.guest.Addresses;
import io.omerta.node.stream.Reason;
import io.omerta.node.stream.Stream;
import io.omerta.node.stream.Target;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Machines at several providers, which are ends of tunnels here, and the consumer that switches between them. */
class PrivateNetworkTest {
    private static final PeerId PEER = PeerId.of(new byte[PeerId.BYTES]);
    private static final int NAMES = 53;

    private final AtomicReference<Tunnels> provider = new AtomicReference<>();
    private final Tunnels consumer = new Tunnels((to, message) -> provider.get().received(PEER, message, 0));
    private final Tunnels machines = new Tunnels((to, message) -> consumer.received(PEER, message, 0));
    private int sessions;

    /** A machine whose programs are in this test: sends what it is given, and keeps what comes. */
    private final class Machine implements Tunnels.Worker {
        final BlockingQueue<Stream> asked = new LinkedBlockingQueue<>();
        final BlockingQueue<Stream> opened = new LinkedBlockingQueue<>();
        final BlockingQueue<Reason> resets = new LinkedBlockingQueue<>();
        final BlockingQueue<List<Integer>> datagrams = new LinkedBlockingQueue<>();
        final BlockingQueue<byte[]> contents = new LinkedBlockingQueue<>();
        final ByteArrayOutputStream received = new ByteArrayOutputStream();
        final BlockingQueue<byte[]> whole = new LinkedBlockingQueue<>();
        final Tunnels.Line line;
        final Egress egress;
        private byte[] toSend = new byte[0];
        private int sent;

        Machine(PrivateNetwork network) throws Exception {
            byte[] bytes = new byte[Hash.BYTES];
            bytes[0] = (byte) ++sessions;
            Hash session = Hash.of(bytes);
            line = machines.loop()
                    .submit(() -> machines.open(session, PEER, true, this))
                    .get();
            int number = network.reserve();
            egress = consumer.loop()
                    .submit(() -> Egress.open(
                            consumer,
                            session,
                            PEER,
                            EgressRules.of(List.of("none")),
                            NoNetwork.ofConsumer(),
                            Runnable::run,
                            (nonce, key, signature) -> {}))
                    .get();
            consumer.loop().submit(() -> egress.join(network, number)).get();
        }

        void connect(int address, int port) {
            machines.run(() -> line.tunnel.open(new Target(address, port), System.nanoTime()));
        }

        void send(Stream stream, byte[] content) {
            machines.run(() -> {
                toSend = content;
                changed(stream);
            });
        }

        @Override
        public void asked(Stream stream) {
            asked.add(stream);
        }

        @Override
        public void opened(Stream stream) {
            opened.add(stream);
        }

        @Override
        public void changed(Stream stream) {
            int length = stream.readable();
            if (length > 0) {
                ByteBuffer content = ByteBuffer.allocate(length);
                stream.copy(0, length, content);
                stream.consume(length);
                received.writeBytes(content.array());
            }
            if (stream.hasWholeContent()) {
                whole.add(received.toByteArray());
            }
            int room = Math.min(stream.room(), toSend.length - sent);
            if (room > 0) {
                stream.write(ByteBuffer.wrap(toSend, sent, room));
                sent += room;
            }
            if (sent > 0 && sent == toSend.length) {
                stream.end();
            }
        }

        @Override
        public void reset(Stream stream, Reason reason) {
            resets.add(reason);
        }

        @Override
        public void datagram(int machinePort, int address, int port, ByteBuffer content) {
            byte[] copy = new byte[content.remaining()];
            content.get(copy);
            datagrams.add(List.of(machinePort, address, port));
            contents.add(copy);
        }

        @Override
        public void probed(byte[] nonce) {}

        @Override
        public void alive(byte[] nonce, byte[] key, byte[] signature) {}
    }

    private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        T next = queue.poll(30, TimeUnit.SECONDS);
        assertTrue(next != null, "nothing comes");
        return next;
    }

    @BeforeEach
    void connect() {
        provider.set(machines);
    }

    @AfterEach
    void close() {
        consumer.close();
        machines.close();
    }

    @Test
    void machinesOfOneNetworkTalkAndSeeEachOthersAddresses() throws Exception {
        PrivateNetwork network = new PrivateNetwork();
        Machine first = new Machine(network);
        Machine second = new Machine(network);
        byte[] question = new byte[3_000_000];
        byte[] answer = new byte[1_000_000];
        new Random(1).nextBytes(question);
        new Random(2).nextBytes(answer);

        second.connect(Addresses.MACHINE, 8_080);
        Stream arriving = next(first.asked);
        assertEquals(new Target(Addresses.MACHINE + 1, 8_080), arriving.target());
        machines.run(arriving::accept);
        Stream leaving = next(second.opened);
        second.send(leaving, question);
        first.send(arriving, answer);

        assertArrayEquals(question, next(first.whole));
        assertArrayEquals(answer, next(second.whole));
    }

    @Test
    void aMachineThatRefusesIsSeenToRefuse() throws Exception {
        PrivateNetwork network = new PrivateNetwork();
        Machine first = new Machine(network);
        Machine second = new Machine(network);
        first.connect(Addresses.MACHINE + 1, 22);
        Stream arriving = next(second.asked);
        machines.run(() -> arriving.reset(Reason.REFUSED));
        assertEquals(Reason.REFUSED, next(first.resets));
    }

    @Test
    void noWayLeadsIntoAnotherNetwork() throws Exception {
        PrivateNetwork network = new PrivateNetwork();
        Machine first = new Machine(network);
        Machine other = new Machine(new PrivateNetwork());
        Machine second = new Machine(network);
        // The other one has the first's address; the second's is free there.
        other.connect(Addresses.MACHINE + 1, 22);
        assertEquals(Reason.UNREACHABLE, next(other.resets));
        machines.run(() -> {
            other.line.tunnel.sendDatagram(5, Addresses.MACHINE + 1, 7, ByteBuffer.allocate(3), System.nanoTime());
            first.line.tunnel.sendDatagram(5, Addresses.MACHINE + 1, 7, ByteBuffer.allocate(4), System.nanoTime());
        });
        assertEquals(List.of(7, Addresses.MACHINE, 5), next(second.datagrams));
        assertEquals(4, next(second.contents).length, "of the neighbour alone");
        assertTrue(second.asked.isEmpty());
    }

    @Test
    void neighboursHaveNames() throws Exception {
        PrivateNetwork network = new PrivateNetwork();
        Machine first = new Machine(network);
        Machine second = new Machine(network);
        assertEquals(List.of(Addresses.MACHINE + 1), lookUp(first, "worker-1.swarm"));
        assertEquals(List.of(Addresses.MACHINE + 1), lookUp(first, "worker-1"));
        assertEquals(List.of(Addresses.MACHINE), lookUp(second, "worker-0.swarm"));
        assertEquals(List.of(), lookUp(second, "worker-2.swarm"), "nobody has this number");
        assertEquals(List.of(), lookUp(second, "worker-01.swarm"), "a number is written in one way");
    }

    private List<Integer> lookUp(Machine machine, String name) throws InterruptedException {
        byte[] question = DnsMessage.question(name, DnsMessage.ADDRESS);
        machines.run(() -> machine.line.tunnel.sendDatagram(
                4_000, Addresses.NAMES, NAMES, ByteBuffer.wrap(question), System.nanoTime()));
        byte[] answer = next(machine.contents);
        List<Integer> addresses = new ArrayList<>(DnsMessage.addresses(question, answer));
        assertEquals(addresses.isEmpty() ? DnsMessage.NO_SUCH_NAME : DnsMessage.OK, answer[3] & 15);
        return addresses;
    }

    @Test
    void aForwardedPortServesNoOtherUser() throws Exception {
        assumeTrue(
                Files.exists(Path.of("/usr/bin/setpriv"))
                        && System.getProperty("user.name").equals("root"),
                "only root on Linux can become another user");
        Machine machine = new Machine(new PrivateNetwork());
        Forward forward = Forward.open(consumer.loop(), machine.egress, 0, 80);
        try {
            Process other = new ProcessBuilder(
                            "setpriv", "--reuid=65534", "bash", "-c", "cat </dev/tcp/127.0.0.1/" + forward.port())
                    .start();
            boolean isClosed = other.waitFor(30, TimeUnit.SECONDS);
            other.destroy();

            assertTrue(isClosed);
            assertEquals(0, other.exitValue());
            assertEquals(0, machine.asked.size());
        } finally {
            forward.close();
        }
    }

    @Test
    void aConnectionThatBreaksInTheMiddleDoesNotEndAsIfAllHadCome() throws Exception {
        Machine machine = new Machine(new PrivateNetwork());
        Forward forward = Forward.open(consumer.loop(), machine.egress, 0, 80);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), forward.port())) {
            socket.setSoTimeout(30_000);
            Stream stream = next(machine.asked);
            machines.run(() -> {
                stream.accept();
                stream.write(ByteBuffer.wrap(new byte[] {7}));
                machine.line.touch();
            });
            assertEquals(7, socket.getInputStream().read());
            machines.run(() -> stream.reset(Reason.ABORTED));
            assertThrows(SocketException.class, socket.getInputStream()::read);
        } finally {
            forward.close();
        }
    }
}
