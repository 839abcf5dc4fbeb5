package io.omerta.node.tunnel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.stream.Reason;
import io.omerta.node.stream.Stream;
import io.omerta.node.stream.UnreliableLink.Ears;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.ByteBuffer;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A provider whose machines read nothing, and a consumer that sends them all that the rules of a stream allow. */
class TunnelsTest {
    private static final PeerId PEER = PeerId.of(new byte[PeerId.BYTES]);
    private static final int CHUNK = 64 << 10;

    private static final class Machine extends Ears implements Tunnels.Worker {
        @Override
        public void asked(Stream stream) {
            super.asked(stream);
            stream.accept();
            stream.end();
        }

        long unread() {
            return asked.stream().mapToLong(Stream::readable).sum();
        }
    }

    private final Tunnels tunnels = new Tunnels((to, message) -> {});

    @AfterEach
    void close() {
        tunnels.close();
    }

    private Machine machine(int session) throws Exception {
        Machine machine = new Machine();
        Hash id = Hash.of(ByteBuffer.allocate(Hash.BYTES).putLong(session).array());
        tunnels.loop().submit(() -> tunnels.open(id, PEER, true, machine)).get();
        return machine;
    }

    private static ByteBuffer message(int session, int type, int number, int rest) {
        return ByteBuffer.allocate(14 + rest)
                .put((byte) 0)
                .putLong(session)
                .put((byte) type)
                .putInt(number);
    }

    private void fill(int session, int number, boolean isLeft) throws Exception {
        tunnels.received(PEER, message(session, 2, number, 2).array(), 0);
        tunnels.received(PEER, message(session, 4, number, 8 + CHUNK).array(), 0);
        if (isLeft) {
            tunnels.received(PEER, message(session, 6, number, 8).putLong(CHUNK).array(), 0);
            tunnels.received(PEER, message(session, 7, number, 1).put((byte) 6).array(), 0);
        }
        tunnels.loop().submit(() -> {}).get();
    }

    /** @param isLeft whether the consumer is done with each stream, so that it counts against no number of them */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void allMachinesTogetherHoldNoMoreThanTheBoundAndAModestOneLosesNothing(boolean isLeft) throws Exception {
        Machine modest = machine(1);
        Machine[] greedy = {machine(2), machine(3)};
        fill(1, 2, isLeft);

        for (int number = 2; number <= 2_000; number += 2) {
            fill(2, number, isLeft);
            fill(3, number, isLeft);
        }

        tunnels.loop()
                .submit(() -> {
                    long unread = greedy[0].unread() + greedy[1].unread();
                    assertTrue(unread > Tunnels.HELD_BYTES_MAX / 2 && unread <= Tunnels.HELD_BYTES_MAX, "" + unread);
                    assertEquals(Set.of(Reason.TOO_MANY), Set.copyOf(greedy[0].resets.values()));
                    greedy[0].resets.keySet().forEach(stream -> assertFalse(stream.hasWholeContent()));
                    assertEquals(CHUNK, modest.unread());
                })
                .get();
    }
}
