package io.omerta.protocol.crypto;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.wire.PeerId;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class PeerIndexTest {

    /** Each seven begin with the same word. */
    private static PeerId peer(int number) {
        return PeerId.of(ByteBuffer.allocate(PeerId.BYTES)
                .put((byte) (number / 7))
                .putInt(PeerId.BYTES - Integer.BYTES, number)
                .array());
    }

    @Test
    void peersThatBeginAlikeKeepTheirNumbersWhileItGrows() {
        PeerIndex index = new PeerIndex();
        for (int number = 0; number < 300; number++) {
            assertEquals(PeerIndex.NONE, index.of(peer(number)));
            index.put(peer(number), number);
        }
        index.put(peer(8), 1000);

        for (int number = 0; number < 300; number++) {
            assertEquals(number == 8 ? 1000 : number, index.of(peer(number)));
        }
    }
}
