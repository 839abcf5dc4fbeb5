package io.omerta.node.egress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.guest.Addresses;
import io.omerta.node.stream.Stream;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class TrafficRecordTest {
    private static final Hash SESSION = Hash.of(new byte[Hash.BYTES]);
    private static final int WEB = Network.parse("198.51.100.7").address();

    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path folder;

    private ConsumerNetwork open() throws IOException {
        return ConsumerNetwork.in(folder, name -> List.of(), warnings::add);
    }

    private static List<String> lines(TrafficRecord record) {
        return record.describe()
                .path("destinations")
                .valueStream()
                .map(each -> String.join(
                        " ", each.valueStream().map(JsonNode::asText).toList()))
                .toList();
    }

    private static long sum(JsonNode json, String field) {
        return json.findValues(field).stream().mapToLong(JsonNode::asLong).sum();
    }

    @Test
    void theBytesOfConnectionsAndDatagramsAreCountedInBothDirections() throws Exception {
        try (ServerSocket tcp = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                DatagramSocket udp = new DatagramSocket(0, InetAddress.getLoopbackAddress());
                TunnelEnds ends = new TunnelEnds(
                        List.of("none", "local:" + tcp.getLocalPort(), "local:" + udp.getLocalPort()),
                        new Sockets(2))) {
            Stream stream = ends.connect(Addresses.CONSUMER, tcp.getLocalPort());
            ends.inMachine(() -> stream.writeWhatFits(ByteBuffer.allocate(300)));
            try (Socket socket = tcp.accept()) {
                assertEquals(300, socket.getInputStream().readNBytes(300).length);
                socket.getOutputStream().write(new byte[5_000]);
                ends.await(() -> stream.readable() == 5_000);
            }
            ends.send(4_000, Addresses.CONSUMER, udp.getLocalPort(), new byte[20]);
            DatagramPacket packet = new DatagramPacket(new byte[99], 99);
            udp.receive(packet);
            packet.setLength(7);
            udp.send(packet);
            ends.nextDatagram();

            assertEquals(
                    List.of(
                            "10.0.2.4 " + tcp.getLocalPort() + " tcp  1 300 5000",
                            "10.0.2.4 " + udp.getLocalPort() + " udp  1 20 7"),
                    lines(ends.traffic));
        }
    }

    @Test
    void aSlowTransferCannotHideInAFloodOfDestinationsAndTheSumsStayExact() {
        TrafficRecord record = new TrafficRecord();
        for (int port = 1; port <= 10_000; port++) {
            record.add(new TrafficRecord.Place("udp", WEB + 1, port), 1, 1_000, 0);
            record.refuse("10.0.0.1:" + port);
            if (port > 1_000) {
                record.add(new TrafficRecord.Place("tcp", WEB, 443), 0, 0, 100);
            }
        }

        JsonNode json = record.describe();
        assertEquals(TrafficRecord.DESTINATIONS_MAX, json.path("destinations").size());
        assertEquals("198.51.100.7 443 tcp  0 0 900000", lines(record).get(0));
        assertEquals(10_000_000, sum(json, "sent_bytes"));
        assertEquals(10_000, sum(json, "contacts"));
        assertEquals(TrafficRecord.REFUSALS_MAX + 1, record.refusals().size());
        assertEquals(10_000 - TrafficRecord.REFUSALS_MAX, record.refusals().get(TrafficRecord.MORE_REFUSED));

        JsonNode brief = TrafficRecord.brief(json);
        assertEquals(5, brief.path("destinations").size());
        assertEquals(10_000_000, sum(brief, "sent_bytes"));
        assertEquals(
                9_995,
                brief.path("refused_places").path(TrafficRecord.MORE_REFUSED).asLong());
    }

    @Test
    void aRecordOutlastsARestartUntilItsRentalIsForgotten() throws IOException {
        ConsumerNetwork before = open();
        TrafficRecord record = before.traffic(SESSION);
        record.resolved("example.org", List.of(WEB));
        record.add(new TrafficRecord.Place("tcp", WEB, 443), 1, 2, 3);
        record.refuse("printer");
        before.save();

        ConsumerNetwork after = open();
        assertEquals(record.describe(), after.traffic(SESSION).describe());
        after.traffic(SESSION).add(new TrafficRecord.Place("tcp", WEB, 443), 1, 2, 3);
        assertEquals(List.of("198.51.100.7 443 tcp example.org 2 4 6"), lines(after.traffic(SESSION)));

        after.forget(SESSION);
        after.save();
        assertEquals(List.of(), List.of(folder.toFile().list()));
    }

    @Test
    void aRecordIsWrittenOnlyAfterAChange() throws IOException {
        ConsumerNetwork network = open();
        network.traffic(SESSION).refuse("printer");
        network.save();
        Files.delete(folder.resolve(SESSION.toHex() + ".traffic"));

        network.save();

        assertEquals(List.of(), List.of(folder.toFile().list()));
    }

    @Test
    void aDamagedRecordIsReportedAndBegunAgain() throws IOException {
        Files.writeString(folder.resolve(SESSION.toHex() + ".traffic"), "{}");

        assertEquals(List.of(), lines(open().traffic(SESSION)));
        assertTrue(warnings.get(0).contains(".traffic cannot be read"));
    }
}
