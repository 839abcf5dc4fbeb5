package io.omerta.node.rent.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.api.OwnerServer;
import io.omerta.node.api.Routes;
import io.omerta.node.api.VmRequests;
import io.omerta.node.egress.NoNetwork;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.rent.api.PortConnections;
import io.omerta.node.rent.consumer.Rented;
import io.omerta.node.rent.consumer.SshKey;
import io.omerta.node.rent.consumer.Tenancy;
import io.omerta.node.stream.Reason;
import io.omerta.node.stream.Stream;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What "omerta machine connect" makes of the ways in which a connection ends. */
@Timeout(60)
class PortPipeTest {
    private static final PeerId PEER = PeerId.of(new byte[PeerId.BYTES]);
    private static final Hash SESSION = Hash.of(new byte[Hash.BYTES]);
    private static final int BYTES = 100;

    @TempDir
    private Path folder;

    private final Machine machine = new Machine();

    /** Reads a connection to its end, then sends a little. */
    private static final class Machine implements Tunnels.Worker {
        final AtomicReference<Stream> taken = new AtomicReference<>();
        final AtomicLong bytesRead = new AtomicLong();

        @Override
        public void asked(Stream stream) {
            stream.accept();
        }

        @Override
        public void opened(Stream stream) {}

        @Override
        public void changed(Stream stream) {
            bytesRead.addAndGet(stream.readable());
            stream.consume(stream.readable());
            if (stream.hasWholeContent() && taken.compareAndSet(null, stream)) {
                stream.write(ByteBuffer.allocate(BYTES));
            }
        }

        @Override
        public void reset(Stream stream, Reason reason) {}

        @Override
        public void datagram(int machinePort, int address, int port, ByteBuffer content) {}

        @Override
        public void probed(byte[] nonce) {}

        @Override
        public void alive(byte[] nonce, byte[] key, byte[] signature) {}
    }

    /** @param then what the machine does when its first bytes have come */
    private String connect(int inputBytes, OutputStream output, Consumer<Stream> then) throws IOException {
        AtomicReference<Tunnels> back = new AtomicReference<>();
        Path socket = folder.resolve("desk").resolve("socket");
        try (Tunnels provider = new Tunnels(
                        (to, message) -> Objects.requireNonNull(back.get()).received(PEER, message, 0));
                Tunnels consumer = new Tunnels((to, message) -> provider.received(PEER, message, 0))) {
            back.set(consumer);
            provider.run(() -> provider.open(SESSION, PEER, true, machine));
            Tenancy tenancy = new Tenancy(
                    new Rented(
                            SESSION,
                            PEER,
                            "small",
                            new MachineSize(1, 256L << 20),
                            1,
                            1,
                            List.of("none"),
                            "",
                            0,
                            0,
                            ""),
                    new SshKey(Path.of("key"), ""),
                    consumer,
                    NoNetwork.ofConsumer(),
                    Runnable::run);
            PortConnections connections = new PortConnections(consumer);
            OutputStream seen = new OutputStream() {
                private int count;

                @Override
                public void write(int octet) throws IOException {
                    output.write(octet);
                    if (++count == BYTES) {
                        provider.run(() -> then.accept(Objects.requireNonNull(machine.taken.get())));
                    }
                }
            };
            Routes routes = new Routes()
                    .prompt(VmRequests.Ended.class, connections::ended)
                    .prompt(VmRequests.EndInput.class, connections::endInput)
                    .lasting(VmRequests.ConnectPort.class, (request, client) -> {
                        connections.open(tenancy, 80, request, client);
                        return null;
                    });
            try (OwnerServer unused = OwnerServer.open(socket, routes)) {
                return PortPipe.lead(
                        socket,
                        "00",
                        80,
                        true,
                        Channels.newChannel(new ByteArrayInputStream(new byte[inputBytes])),
                        Channels.newChannel(seen));
            } finally {
                tenancy.close();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 5_000_000})
    void theMachineGetsAllInputAndAnswersAfterItsEnd(int inputBytes) throws IOException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        assertEquals("", connect(inputBytes, output, Stream::end));
        assertEquals(inputBytes, machine.bytesRead.get());
        assertEquals(BYTES, output.size());
    }

    @Test
    void aConnectionThatIsResetInMidStreamIsBroken() throws IOException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        assertEquals(PortPipe.BROKEN, connect(0, output, stream -> stream.reset(Reason.ABORTED)));
        assertEquals(BYTES, output.size());
    }

    @Test
    void outputThatCannotBeWrittenIsNamedAsTheCause() throws IOException {
        OutputStream closed = OutputStream.nullOutputStream();
        closed.close();
        assertEquals(
                "the output is truncated: its disk is full, or its reader has gone", connect(0, closed, Stream::end));
    }
}
