package io.omerta.node.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.stream.UnreliableLink.Ears;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A provider's end of a tunnel, whose other end keeps to nothing. */
class GreedyPeerTest {
    private static final int MEBIBYTE = 1 << 20;

    private final Ears provider = new Ears();
    private final List<byte[]> sent = new ArrayList<>();
    private final Tunnel tunnel = new Tunnel(7, true, 1, new Flight(), provider, sent::add);

    private Stream called(int number) {
        take(Messages.begin(7, Messages.CALL, number, 2).putShort((short) 22));
        Stream stream = provider.asked.get(provider.asked.size() - 1);
        stream.accept();
        return stream;
    }

    private void take(ByteBuffer message) {
        tunnel.receive(message.array(), 1);
    }

    private static ByteBuffer data(int number, long offset, int bytes) {
        return Messages.begin(7, Messages.DATA, number, Long.BYTES + bytes).putLong(offset);
    }

    private void credit(int number, long has, long takes) {
        take(Messages.begin(7, Messages.CREDIT, number, 2 * Long.BYTES)
                .putLong(has)
                .putLong(takes));
    }

    @Test
    void anEndlessWindowIsNoReasonToKeepMoreThanAMebibyte() {
        Stream stream = called(2);

        credit(2, 0, Long.MAX_VALUE);

        assertEquals(MEBIBYTE, stream.room());
    }

    @Test
    void whatWasNotSentCannotHaveArrived() {
        Stream stream = called(2);
        stream.write(ByteBuffer.allocate(stream.room()));

        credit(2, Stream.FIRST_WINDOW, MEBIBYTE);

        assertEquals(0, stream.room());
    }

    @Test
    void dataIsNoLongerThanAChunk() {
        assertEquals(7, Tunnel.sessionOf(data(2, 0, Stream.CHUNK_BYTES_MAX).array()));
        assertNull(Tunnel.sessionOf(data(2, 0, Stream.CHUNK_BYTES_MAX + 1).array()));
    }

    @Test
    void longDatagramsLeaveRoomOnTheLinkForReceipts() {
        for (int i = 0; i < 1_000; i++) {
            tunnel.sendDatagram(5_000, 1, 9, ByteBuffer.allocate(65_000), 1);
        }

        int bytes = sent.stream().mapToInt(message -> message.length).sum();
        assertTrue(bytes > MEBIBYTE / 2 && bytes <= MEBIBYTE + 65_536, bytes + " bytes");
    }
}
