package io.omerta.node.mesh;

import static io.omerta.node.mesh.SimulatedNetwork.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.mesh.SimulatedNetwork.Captured;
import org.junit.jupiter.api.Test;

/** Nodes that know the quick cipher and nodes of earlier versions, which ignore its datagrams and send none, meet as ever. */
class QuickCipherTest {
    private static final int MINUTES = 5;

    private final SimulatedNetwork network = new SimulatedNetwork(1);
    private final SimulatedNode a = SimulatedNode.at(network, 1);
    private final SimulatedNode b = SimulatedNode.at(network, 2);

    private static boolean isQuick(Captured datagram) {
        return datagram.content()[Datagram.TYPE_AT] == Datagram.QUICK_DATA;
    }

    /** Lets both talk while their keys change twice, and gives how many datagrams were of the quick cipher. */
    private long talk() {
        network.capture(true);
        a.knows(b);
        network.runUntil(() -> a.reaches(b) && b.reaches(a), SECOND);
        for (int second = 0; second < MINUTES * 60; second++) {
            assertTrue(a.send(b, new byte[] {1}));
            assertTrue(b.send(a, new byte[] {2}));
            network.runFor(SECOND);
        }
        assertEquals(MINUTES * 60, a.received.size());
        assertEquals(MINUTES * 60, b.received.size());
        assertEquals(0, a.left.size() + b.left.size());
        return network.captured().stream().filter(QuickCipherTest::isQuick).count();
    }

    @Test
    void whoDoesNotKnowTheQuickCipherIsSpokenWithAsBefore() {
        network.swallow(QuickCipherTest::isQuick);
        long offers = talk();
        assertTrue(offers > 0 && offers <= 2 * 3 * (MINUTES + 1), offers + " offers");
    }

    @Test
    void whoKnowsItUsesIt() {
        long quick = talk();
        assertTrue(quick > 2 * MINUTES * 60, quick + " datagrams");
    }
}
