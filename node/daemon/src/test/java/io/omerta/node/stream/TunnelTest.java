package io.omerta.node.stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.stream.UnreliableLink.Ears;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TunnelTest {
    private static final Target WEB = new Target(0x01020304, 80);

    private final Ears provider = new Ears();
    private final Ears consumer = new Ears();

    /** Moves bytes through one direction of a stream, as much at a time as chance wants. */
    private static final class Transfer {
        final Random random;
        final Stream from;
        final Stream to;
        final byte[] content;
        final ByteBuffer taken;
        int written;

        Transfer(Random random, Stream from, Stream to, int bytes) {
            this.random = random;
            this.from = from;
            this.to = to;
            this.content = new byte[bytes];
            this.taken = ByteBuffer.allocate(bytes);
            random.nextBytes(content);
        }

        void step() {
            int length = Math.min(from.room(), Math.min(content.length - written, 1 + random.nextInt(200_000)));
            if (length > 0) {
                from.write(ByteBuffer.wrap(content, written, length));
                written += length;
            }
            if (written == content.length) {
                from.end();
            }
            int readable = Math.min(to.readable(), random.nextInt(300_000));
            to.copy(0, readable, taken);
            to.consume(readable);
        }

        boolean isWhole() {
            return !taken.hasRemaining();
        }
    }

    private Stream[] pair(UnreliableLink link) {
        Stream near = link.provider().open(WEB, link.now());
        assertNotNull(near);
        int before = consumer.asked.size();
        for (int i = 0; i < 100_000 && consumer.asked.size() == before; i++) {
            link.run(1, () -> {});
        }
        Stream far = consumer.asked.get(before);
        assertEquals(WEB, far.target());
        far.accept();
        for (int i = 0; i < 100_000 && !near.isOpen(); i++) {
            link.run(1, () -> {});
        }
        return new Stream[] {near, far};
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 0", "2, 0, 50", "3, 0.01, 30", "4, 0.1, 5", "5, 0.3, 80"})
    void everythingArrivesInBothDirectionsHoweverMessagesFare(long seed, double loss, long delay) {
        UnreliableLink link = new UnreliableLink(seed, loss, delay, provider, consumer);
        Random random = new Random(seed);
        List<Transfer> transfers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            Stream[] streams = pair(link);
            transfers.add(new Transfer(random, streams[0], streams[1], 1 + random.nextInt(3_000_000)));
            transfers.add(new Transfer(random, streams[1], streams[0], 1 + random.nextInt(3_000_000)));
        }
        for (int i = 0; i < 3_000 && !transfers.stream().allMatch(Transfer::isWhole); i++) {
            link.run(1_000, () -> transfers.forEach(Transfer::step));
        }
        for (Transfer transfer : transfers) {
            assertArrayEquals(transfer.content, transfer.taken.array());
        }
        link.run(600_000, () -> {});
        assertEquals(0, link.provider().size(), "streams that the provider still has");
        assertEquals(0, link.consumer().size(), "streams that the consumer still has");
        assertTrue(provider.resets.isEmpty() && consumer.resets.isEmpty(), "nothing was reset");
    }

    @ParameterizedTest
    @CsvSource({"20000", "100000"})
    void aDownloadSurvivesACutPath(long millis) {
        UnreliableLink link = new UnreliableLink(8, 0, 25, provider, consumer);
        Stream[] streams = pair(link);
        Transfer transfer = new Transfer(new Random(8), streams[1], streams[0], 40_000_000);
        link.run(300, transfer::step);
        assertTrue(transfer.taken.position() > 0 && !transfer.isWhole(), "it is under way");
        link.cut(true);
        link.run(millis, transfer::step);
        link.cut(false);
        link.run(30_000, transfer::step);
        assertArrayEquals(transfer.content, transfer.taken.array());
    }

    @Test
    void aResetIsHeardThoughItWasLost() {
        UnreliableLink link = new UnreliableLink(9, 0, 5, provider, consumer);
        Stream[] streams = pair(link);
        link.cut(true);
        streams[0].reset(Reason.ABORTED);
        link.run(1_000, () -> {});
        link.cut(false);
        link.run(60_000, () -> {});
        assertEquals(Reason.ABORTED, consumer.resets.get(streams[1]));
        assertEquals(0, link.provider().size());
    }

    @Test
    void whoeverReadsNothingIsSentNoMoreThanItsWindow() {
        UnreliableLink link = new UnreliableLink(10, 0, 5, provider, consumer);
        Stream[] streams = pair(link);
        long before = link.sentBytes();
        link.run(100_000, () -> {
            int room = streams[0].room();
            streams[0].write(ByteBuffer.allocate(room));
        });
        assertTrue(streams[1].readable() <= 1 << 20, streams[1].readable() + " bytes wait");
        assertTrue(link.sentBytes() - before < 3 << 20, "nothing is said again that has arrived");
    }

    @Test
    void aConsumerThatBeganAnewKnowsNoStreams() {
        UnreliableLink link = new UnreliableLink(11, 0, 5, provider, consumer);
        link.consumer().probe(new byte[32], 1);
        Stream[] streams = pair(link);
        link.consumer().probe(new byte[32], 2);
        link.run(100, () -> {});
        assertEquals(2, provider.probes);
        assertEquals(Reason.LOST, provider.resets.get(streams[0]));
    }

    @Test
    void datagramsAreDroppedWhenNobodyHearsThem() {
        UnreliableLink link = new UnreliableLink(12, 0, 5, provider, consumer);
        link.cut(true);
        for (int i = 0; i < 10_000; i++) {
            link.provider().sendDatagram(5000, 1, 53, ByteBuffer.allocate(1_000), link.now());
        }
        assertTrue(link.sentBytes() < 300_000, link.sentBytes() + " bytes");
        link.cut(false);
        link.run(3_000, () -> {});
        for (int i = 0; i < 1_000; i++) {
            link.provider().sendDatagram(5000, 1, 53, ByteBuffer.allocate(1_000), link.now());
            link.run(1, () -> {});
        }
        link.run(10, () -> {});
        assertEquals(1_000, consumer.datagrams.size());
    }

    @Test
    void brokenMessagesAreToldFromOthers() {
        Random random = new Random(13);
        UnreliableLink link = new UnreliableLink(13, 0, 5, provider, consumer);
        Stream[] streams = pair(link);
        Transfer transfer = new Transfer(random, streams[0], streams[1], 1_000_000);
        for (int i = 0; i < 200_000; i++) {
            byte[] message = new byte[random.nextInt(60)];
            random.nextBytes(message);
            if (message.length > Messages.TYPE_AT) {
                message[Messages.TYPE_AT] = (byte) random.nextInt(13);
            }
            if (Tunnel.sessionOf(message) != null) {
                link.consumer().receive(message, link.now());
            }
        }
        assertNull(Tunnel.sessionOf(new byte[0]));
        link.run(20_000, transfer::step);
        assertArrayEquals(transfer.content, transfer.taken.array());
    }
}
