package io.omerta.node.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.peer.LivePeer;
import io.omerta.node.recording.Replay;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.wire.Hash;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SessionLifeTest {
    @TempDir
    Path folder;

    @Test
    void aWholeLifeEndsTheSameForAllAndItsRecordingsReplayToTheSameStates() throws Exception {
        List<String> told = new ArrayList<>();
        List<Set<Hash>> held = new ArrayList<>();
        TestNetwork network = new TestNetwork(folder, Map.of());
        try (network) {
            for (int node = 0; node < TestNetwork.NODES; node++) {
                network.start(node);
            }
            network.admit();
            new SessionLife(network.members, 1_000, 120_000, told::add).run();
            for (Member member : network.members) {
                held.add(Owners.look(member, SessionLifeTest::statements));
            }
        }
        assertEquals(List.of(), network.failures);
        assertEquals(8, told.size());
        for (int node = 0; node < TestNetwork.NODES; node++) {
            LivePeer.Self self = network.selves.get(node);
            List<Replay.Subject> again = new ArrayList<>();
            Replay.Result replay = Replay.run(network.recording(node), ports -> {
                again.add(self.replayed(ports));
                return again.getFirst();
            });
            assertNull(replay.difference(), "node " + node);
            assertTrue(held.get(node).size() > TestNetwork.NODES, "node " + node + " held " + held.get(node));
            assertTrue(
                    statements((Peer) again.getFirst().machine()).containsAll(held.get(node)),
                    "the replay of node " + node + " lacks statements that the node held");
        }
    }

    private static Set<Hash> statements(Peer peer) {
        Set<Hash> ids = new HashSet<>();
        peer.ledger().node().history().forEach(fact -> ids.add(fact.id()));
        return ids;
    }
}
