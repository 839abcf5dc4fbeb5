package io.omerta.scenarios.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.agents.llm.Recording;
import io.omerta.sim.network.workload.NodeGossip;
import io.omerta.sim.network.workload.SessionsSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProtocolDefaultsTest {
    private static int graceDays(Path cassette, String... settings) {
        return metered(cassette, settings).graceDays();
    }

    private static SessionsSpec.Metered metered(Path cassette, String... settings) {
        List<String> all = new ArrayList<>(List.of(settings));
        all.add("schema_version=2");
        all.add("agents.conversations.cassette=" + cassette);
        return ((SessionsSpec) ScenarioLoader.load(Path.of("agents", "consumer.yaml"), all)
                        .mesh()
                        .workload())
                .metered();
    }

    private static Path cassette(Path folder, int version) throws IOException {
        Recording line = Recording.ofLine(
                Files.readAllLines(Path.of("agents", "consumer.cassette.jsonl")).get(0));
        return Files.writeString(
                folder.resolve(version + ".jsonl"),
                new Recording(line.caller(), line.origin(), line.request(), line.reply(), 1, version).toLine() + "\n");
    }

    @Test
    void cassettesFromBeforeNegotiationKeepTheirGossip(@TempDir Path folder) throws IOException {
        assertEquals(
                NodeGossip.LEGACY,
                metered(cassette(folder, 1), "workload.metered.grace=3 d").gossip());
        assertEquals(NodeGossip.LEGACY, metered(cassette(folder, 2)).gossip());
        assertEquals(
                NodeGossip.LIVE,
                metered(cassette(folder, 2), "workload.metered.gossip=live").gossip());
        assertEquals(NodeGossip.STATEMENTS, metered(cassette(folder, 3)).gossip());
    }

    @Test
    void onlyACassetteFromBeforeTheGracePeriodChangesItsDefault(@TempDir Path folder) throws IOException {
        assertEquals(0, graceDays(cassette(folder, 1)));
        assertEquals(3, graceDays(cassette(folder, 1), "workload.metered.grace=3 d"));
        assertEquals(14, graceDays(cassette(folder, 2)));
    }
}
