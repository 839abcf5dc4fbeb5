package io.omerta.node.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.recording.Replay;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SessionLifeTest {
    @TempDir
    Path folder;

    @Test
    void aWholeLifeEndsTheSameForAllAndItsRecordingsReplayToTheSameStates() throws Exception {
        List<String> told = new ArrayList<>();
        TestNetwork network = new TestNetwork(folder, Map.of());
        try (network) {
            for (int node = 0; node < TestNetwork.NODES; node++) {
                network.start(node);
            }
            network.admit();
            new SessionLife(network.members, 1_000, 120_000, told::add).run();
        }
        assertEquals(List.of(), network.failures);
        assertEquals(8, told.size());
        for (int node = 0; node < TestNetwork.NODES; node++) {
            Replay.Result replay = Replay.run(network.recording(node), network.selves.get(node)::replayed);
            assertNull(replay.difference(), "node " + node);
            assertTrue(replay.steps() > 50, "node " + node + " replayed " + replay.steps());
        }
    }
}
