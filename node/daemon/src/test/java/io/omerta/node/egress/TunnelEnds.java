package io.omerta.node.egress;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.omerta.node.stream.Stream;
import io.omerta.node.stream.Target;
import io.omerta.node.stream.UnreliableLink.Ears;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** A consumer's network for a machine, and in place of that machine the other end of its tunnel. */
final class TunnelEnds implements AutoCloseable {
    private static final PeerId PEER = PeerId.of(new byte[PeerId.BYTES]);
    private static final Hash SESSION = Hash.of(new byte[Hash.BYTES]);

    /** As it has come for the machine. */
    record Datagram(int machinePort, int address, int port, ByteBuffer content) {}

    /** To be looked at {@link #inMachine}. */
    final class Machine extends Ears implements Tunnels.Worker {
        @Override
        public void datagram(int machinePort, int address, int port, ByteBuffer content) {
            arrived.add(new Datagram(machinePort, address, port, content.slice()));
        }
    }

    private final BlockingQueue<Datagram> arrived = new LinkedBlockingQueue<>();
    private final AtomicReference<Tunnels> toProvider = new AtomicReference<>();
    final Tunnels consumer = new Tunnels((to, message) -> toProvider.get().received(PEER, message, 0));
    private final Tunnels provider = new Tunnels((to, message) -> consumer.received(PEER, message, 0));
    final Machine machine = new Machine();
    final Tunnels.Line line;
    final Egress egress;
    final TrafficRecord traffic;

    TunnelEnds(List<String> allowed, Sockets sockets) throws Exception {
        this(allowed, NoNetwork.ofConsumer(), sockets);
    }

    TunnelEnds(List<String> allowed, ConsumerNetwork network, Sockets sockets) throws Exception {
        traffic = network.traffic(SESSION);
        toProvider.set(provider);
        line = inMachine(() -> provider.open(SESSION, PEER, true, machine));
        EgressRules rules = EgressRules.of(allowed);
        egress = inConsumer(() -> new Egress(
                consumer, SESSION, PEER, rules, network, Runnable::run, sockets, (nonce, key, signature) -> {}));
    }

    <T> T inConsumer(Callable<T> action) throws Exception {
        return consumer.loop().submit(action).get();
    }

    <T> T inMachine(Callable<T> action) throws Exception {
        T result = provider.loop().submit(action).get();
        provider.run(() -> {});
        return result;
    }

    void await(Callable<Boolean> condition) throws Exception {
        while (!inMachine(condition)) {
            Thread.sleep(2);
        }
    }

    /** A stream that is open, or was refused. */
    Stream connect(int address, int port) throws Exception {
        Stream stream = inMachine(() -> line.tunnel.open(new Target(address, port), System.nanoTime()));
        await(() -> !stream.isAsking());
        return stream;
    }

    void send(int machinePort, int address, int port, byte[] content) {
        provider.run(() ->
                line.tunnel.sendDatagram(machinePort, address, port, ByteBuffer.wrap(content), System.nanoTime()));
    }

    Datagram nextDatagram() throws InterruptedException {
        Datagram next = arrived.poll(20, TimeUnit.SECONDS);
        assertNotNull(next, "no datagram comes");
        return next;
    }

    @Override
    public void close() {
        consumer.close();
        provider.close();
    }
}
