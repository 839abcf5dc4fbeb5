package io.omerta.protocol.peer.v3;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.host.Input;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A link that has agreed on member lists shows it by the offer of a list. */
class NegotiationTest {
    private static final byte FEATURES = 9;
    private static final byte MEMBERS = 10;

    private final Town town = new Town(3, LedgerTerms.STANDARD).found(3, 1, setup -> setup);
    private final Resident peer = town.get(1);
    private final Resident neighbour = town.get(2);
    private final List<byte[]> sent = new ArrayList<>();

    /** From now on the peer is heard by nobody, and its link to the neighbour is new. */
    NegotiationTest() {
        town.isLost = (from, frame) -> from != peer || sent.add(frame.bytes());
        peer.take(new PeerCommand.NeighbourLeft(neighbour.id).toInput());
        peer.take(new PeerCommand.NeighbourJoined(neighbour.id).toInput());
    }

    private long sent(byte tag) {
        return sent.stream().filter(frame -> frame[0] == tag).count();
    }

    private void receive(Resident from, byte... frame) {
        peer.take(new Input.MessageReceived(from.index, frame));
    }

    @Test
    void onlyAnUnansweredOfferIsRepeated() {
        assertArrayEquals(new byte[] {FEATURES, 1, 0, 0, 0, 4}, sent.get(0));
        town.run(1_200);
        assertEquals(3, sent(FEATURES));
        receive(neighbour, new byte[] {FEATURES, 0, 0, 0, 0, 4});
        town.run(1_200);
        assertEquals(3, sent(FEATURES));
    }

    @Test
    void aLinkComparesListsOnlyIfBothEndsOfferThatAndUnknownFeaturesAndFurtherBytesAreIgnored() {
        receive(neighbour, new byte[] {FEATURES, 0, -1, -1, -1, ~4});
        assertEquals(0, sent(MEMBERS));
        receive(neighbour, new byte[] {FEATURES, 0, -1, -1, -1, -1, 42});
        assertEquals(1, sent(MEMBERS));
    }

    @Test
    void noFrameOfAStrangerAndNoShortFrameEnablesAnything() {
        Resident stranger = town.get(0);
        peer.take(new PeerCommand.NeighbourLeft(stranger.id).toInput());
        Random random = new Random(1);
        for (int length = 0; length < 300; length++) {
            byte[] frame = new byte[1 + length];
            random.nextBytes(frame);
            frame[0] = FEATURES;
            receive(length < 5 ? neighbour : stranger, frame);
        }
        assertEquals(0, sent(MEMBERS));
    }
}
