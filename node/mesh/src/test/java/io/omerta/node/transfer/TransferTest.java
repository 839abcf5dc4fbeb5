package io.omerta.node.transfer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransferTest {
    private static final int MEBIBYTE = 1 << 20;
    private static final Comparator<byte[]> ORDER = Arrays::compare;

    private static byte[] message(Random random, int bytes) {
        byte[] message = new byte[bytes];
        random.nextBytes(message);
        return message;
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 20, 0", "2, 0.1, 50, 30", "3, 0.3, 10, 5", "4, 0.02, 150, 1", "5, 0.1, 0, 0"})
    void everyMessageArrivesOnceHoweverTheDatagramsFare(long seed, double loss, long delayMillis, long jitterMillis) {
        LossyPath path = new LossyPath(seed, loss, delayMillis, jitterMillis);
        Random random = new Random(seed);
        List<List<byte[]>> sent = List.of(new ArrayList<>(), new ArrayList<>());
        int[] sizes = {0, 1, 100, 1147, 1148, 1149, 5000, 100_000, 300_000};
        for (int i = 0; i < 60; i++) {
            byte[] message = message(random, i % 7 == 0 ? sizes[i / 7] : random.nextInt(3000));
            assertTrue(path.outbox(i % 2).offer(message, path.now()));
            sent.get(i % 2).add(message);
        }
        path.run(Long.MAX_VALUE);
        for (int end = 0; end < 2; end++) {
            List<byte[]> expected = sent.get(end);
            List<byte[]> received = path.received(1 - end);
            assertEquals(expected.size(), received.size());
            expected.sort(ORDER);
            received.sort(ORDER);
            for (int i = 0; i < expected.size(); i++) {
                assertArrayEquals(expected.get(i), received.get(i));
            }
            assertEquals(0, path.outbox(end).queuedBytes());
            assertEquals(0, path.inbox(end).heldBytes());
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 50, 1000", "0.01, 50, 1500", "0.1, 50, 3000"})
    void aMebibyteCrossesTheWorldInSeconds(double loss, long delayMillis, long limitMillis) {
        LossyPath path = new LossyPath(7, loss, delayMillis, 2);
        path.outbox(0).offer(new byte[MEBIBYTE], 0);
        path.run(Long.MAX_VALUE);
        assertEquals(1, path.received(1).size());
        long millis = path.now() / LossyPath.MILLI;
        assertTrue(millis < limitMillis, "it took " + millis + " ms");
    }

    @Test
    void aShortMessageOvertakesALongOne() {
        LossyPath path = new LossyPath(1, 0, 20, 0);
        path.outbox(0).offer(new byte[MEBIBYTE], 0);
        path.outbox(0).offer(new byte[10], 0);
        path.run(Long.MAX_VALUE);
        assertEquals(10, path.received(1).get(0).length);
    }

    @Test
    void theQueueIsBoundedAndIsFreedAgain() {
        LossyPath path = new LossyPath(1, 0, 1, 0);
        int accepted = 0;
        while (path.outbox(0).offer(new byte[MEBIBYTE], 0)) {
            accepted++;
        }
        assertEquals(Outbox.BYTES_MAX / MEBIBYTE, accepted);
        path.run(Long.MAX_VALUE);
        assertEquals(accepted, path.received(1).size());
        assertTrue(path.outbox(0).offer(new byte[MEBIBYTE], path.now()));
    }

    @Test
    void aMessageForASilentPeerIsRepeatedEverMoreRarelyAndThenGivenUp() {
        LossyPath path = new LossyPath(1, 1, 20, 0);
        path.outbox(0).offer(new byte[100], 0);
        path.run(Long.MAX_VALUE);
        assertEquals(0, path.outbox(0).queuedBytes());
        assertTrue(path.now() >= Outbox.LIFETIME_NANOS, "given up after " + path.now() + " ns");
        assertTrue(path.datagrams() < 45, path.datagrams() + " datagrams");
    }

    @Test
    void whatMayHaveReachedAPeerBeforeItBeganAnewIsNotSentAgain() {
        LossyPath path = new LossyPath(1, 0, 20, 0);
        path.outbox(0).offer(new byte[100], 0);
        path.outbox(0).offer(new byte[MEBIBYTE], 0);
        path.run(21 * LossyPath.MILLI);
        assertEquals(1, path.received(1).size());
        path.outbox(0).restart();
        path.inbox(1).clear();
        path.run(Long.MAX_VALUE);
        assertEquals(
                List.of(100, MEBIBYTE),
                path.received(1).stream().map(m -> m.length).toList());
    }

    @Test
    void aPeerHoldsNoMoreThanWasReallySent() {
        Inbox inbox = new Inbox(MEBIBYTE);
        ByteBuffer piece = ByteBuffer.allocate(2000);
        for (int number = 0; number < 10_000; number++) {
            piece.clear();
            Fragment.encode(piece, number, new byte[3000], 0, 0);
            piece.flip();
            assertTrue(inbox.receive(piece, 0, message -> {}));
        }
        assertTrue(inbox.heldBytes() <= Inbox.BYTES_MAX, inbox.heldBytes() + " bytes");
        inbox.forgetAbandoned(61_000_000_000L);
        assertEquals(0, inbox.heldBytes());
    }

    @Test
    void whateverComesIsReadOrRefused() {
        Random random = new Random(5);
        Inbox inbox = new Inbox(MEBIBYTE);
        Outbox outbox = new Outbox();
        outbox.offer(new byte[5000], 0);
        outbox.write(ByteBuffer.allocate(2000), (byte) 0, 0);
        for (int i = 0; i < 100_000; i++) {
            byte[] bytes = new byte[random.nextInt(60)];
            random.nextBytes(bytes);
            for (int j = 0; j < Math.min(bytes.length, random.nextInt(14)); j++) {
                bytes[j] = (byte) random.nextInt(2);
            }
            inbox.receive(ByteBuffer.wrap(bytes), i, message -> {});
            outbox.acknowledged(ByteBuffer.wrap(bytes), i);
        }
        assertTrue(inbox.heldBytes() <= Inbox.BYTES_MAX);
    }

    @Test
    void theWindowKnowsEveryRecentNumberAndTakesOldOnesForSeen() {
        SequenceWindow window = new SequenceWindow(2048);
        Random random = new Random(3);
        boolean[] seen = new boolean[100_000];
        for (int i = 0; i < 200_000; i++) {
            int number = Math.min(seen.length - 1, Math.max(0, i / 2 + random.nextInt(3000) - 1500));
            boolean known = number > window.highest() - 2048;
            if (known) {
                assertEquals(seen[number], window.covers(number), "number " + number);
            } else if (!window.covers(number)) {
                assertFalse(seen[number]);
            }
            if (!window.covers(number)) {
                window.add(number);
                seen[number] = true;
            }
        }
        assertTrue(window.covers(-1));
        assertFalse(window.covers(Long.MAX_VALUE));
        window.add(Long.MAX_VALUE);
        assertTrue(window.covers(5));
    }
}
