package io.omerta.node.egress;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.egress.TunnelEnds.Datagram;
import io.omerta.node.guest.Addresses;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Datagrams between a machine and servers on this computer's loopback. */
class DatagramsTest {
    private static final int LOOPBACK = 0x7f000001;
    private static final byte[] BYTE = {1};

    private final DatagramSocket server = server();

    DatagramsTest() throws IOException {}

    private static DatagramSocket server() throws IOException {
        DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        socket.setSoTimeout(20_000);
        return socket;
    }

    @AfterEach
    void close() {
        server.close();
    }

    private static TunnelEnds ends(String allowed, int sockets) throws Exception {
        return new TunnelEnds(List.of("none", allowed), new Sockets(sockets));
    }

    /** Has a datagram echoed, and gives from where the server saw it come. */
    private static SocketAddress echo(TunnelEnds ends, int machinePort, int address, DatagramSocket by, byte[] content)
            throws Exception {
        ends.send(machinePort, address, by.getLocalPort(), content);
        DatagramPacket packet = new DatagramPacket(new byte[content.length + 1], content.length + 1);
        by.receive(packet);
        by.send(packet);
        assertEquals(
                new Datagram(machinePort, address, by.getLocalPort(), ByteBuffer.wrap(content)), ends.nextDatagram());
        return packet.getSocketAddress();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 1_200, 9_000})
    void theFirstDatagramOfAPortIsAnswered(int bytes) throws Exception {
        byte[] content = new byte[bytes];
        new Random(1).nextBytes(content);
        try (TunnelEnds ends = ends("127.0.0.1", 10)) {
            echo(ends, 4_000, LOOPBACK, server, content);
        }
    }

    @Test
    void aPortOfTheConsumerThatIsAllowedTakesDatagramsAndNoOtherDoes() throws Exception {
        try (TunnelEnds ends = ends("local:" + server.getLocalPort(), 10);
                DatagramSocket other = server()) {
            ends.send(4_000, Addresses.CONSUMER, other.getLocalPort(), BYTE);
            ends.send(4_000, LOOPBACK, server.getLocalPort(), BYTE);

            echo(ends, 4_000, Addresses.CONSUMER, server, BYTE);

            assertEquals(
                    Map.of("10.0.2.4:" + other.getLocalPort(), 1L, "127.0.0.1:" + server.getLocalPort(), 1L),
                    ends.inConsumer(ends.traffic::refusals));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 1_000})
    void portsThatWereUsedOnceGiveWayAndOneThatIsInUseStays(int sockets) throws Exception {
        try (TunnelEnds ends = ends("127.0.0.1", sockets)) {
            SocketAddress lasting = echo(ends, 1, LOOPBACK, server, BYTE);
            for (int port = 2; port < Datagrams.SOCKETS_MAX + 50; port++) {
                echo(ends, port, LOOPBACK, server, BYTE);
                assertEquals(lasting, echo(ends, 1, LOOPBACK, server, BYTE));
            }
        }
    }

    @Test
    void onePortMaySpeakWithAnyNumberOfPartners() throws Exception {
        try (TunnelEnds ends = ends("127.0.0.1", 10)) {
            // The system gives some ports twice.
            for (int i = 0; i < Datagrams.PARTNERS_MAX * 5 / 4; i++) {
                try (DatagramSocket partner = server()) {
                    echo(ends, 4_000, LOOPBACK, partner, BYTE);
                }
            }
        }
    }

    @Test
    void whomTheMachineHasNotSpokenToIsNotHeard() throws Exception {
        try (TunnelEnds ends = ends("127.0.0.1", 10);
                DatagramSocket stranger = server()) {
            SocketAddress machine = echo(ends, 4_000, LOOPBACK, server, BYTE);
            stranger.send(new DatagramPacket(BYTE, 1, machine));
            server.send(new DatagramPacket(BYTE, 1, machine));

            assertEquals(server.getLocalPort(), ends.nextDatagram().port());
        }
    }
}
