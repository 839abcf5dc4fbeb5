package io.omerta.protocol.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.wire.Struct;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * What sessions come to is what was written down of them, down to the micro-credit, and whoever changes a field of
 * what is said in them, or says it in another's place, is refused, save where a list says otherwise.
 */
class MoneyScriptsTest {
    private static final String TRANSCRIPTS = "transcripts-of-money.txt";
    private static final String BELIEVED = "believed-of-money.txt";
    private static final Set<String> TRANSACTIONS = Set.of("00@2", "01@2", "02@3", "05@2");

    /**
     * What a session came to.
     *
     * @param transcript by states, messages and money
     * @param believed forgeries that a machine has taken
     */
    private record Played(String transcript, TreeSet<String> believed) {}

    private static Played play(String name) {
        MoneyScripts.Script script = Objects.requireNonNull(MoneyScripts.all().get(name), name);
        MoneyHarness harness = script.harness(1);
        Transcript transcript = new Transcript();
        Forgeries forgeries = new Forgeries(
                harness.hasher,
                harness.identity(1_007),
                peer -> harness.peers.get(harness.address(peer).orElseThrow()).identity,
                TRANSACTIONS);
        harness.transcript = transcript;
        harness.forgeries = forgeries;
        script.events().accept(harness);
        StringBuilder text = new StringBuilder("## " + name + "\n" + transcript.text());
        for (MoneyPeer peer : harness.peers) {
            totals(harness, peer.index, "MONEY_CLOSED", text);
            totals(harness, peer.index, "MONEY_PAID", text);
            peer.faults.forEach(fault -> text.append("fault ").append(fault).append('\n'));
        }
        text.append("free ")
                .append(harness.free(2, 0))
                .append(' ')
                .append(harness.free(2, 1))
                .append('\n');
        harness.violations.forEach(
                violation -> text.append("violated ").append(violation).append('\n'));
        return new Played(text.toString(), forgeries.believed);
    }

    private static void totals(MoneyHarness harness, int peer, String block, StringBuilder text) {
        List<Struct> blocks = harness.blocks(peer, block);
        blocks.forEach(body -> text.append(peer)
                .append(' ')
                .append(block)
                .append(' ')
                .append(Forge.field(body, "closing", "total"))
                .append('\n'));
    }

    private static String written(String file) throws IOException {
        try (InputStream stream = Objects.requireNonNull(MoneyScriptsTest.class.getResourceAsStream(file), file)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void sessionsComeToWhatWasWrittenDown() throws IOException {
        StringBuilder transcripts = new StringBuilder();
        TreeSet<String> believed = new TreeSet<>();
        for (String name : MoneyScripts.all().keySet()) {
            Played played = play(name);
            transcripts.append(played.transcript());
            believed.addAll(played.believed());
        }
        Map<String, String> expected = new LinkedHashMap<>();
        expected.put(TRANSCRIPTS, written(TRANSCRIPTS));
        expected.put(
                BELIEVED,
                written(BELIEVED)
                        .lines()
                        .filter(line -> !line.isBlank() && !line.startsWith("#"))
                        .sorted()
                        .collect(Collectors.joining("\n")));
        Map<String, String> found = new LinkedHashMap<>();
        found.put(TRANSCRIPTS, transcripts.toString());
        found.put(BELIEVED, String.join("\n", believed));
        if (System.getenv("OMERTA_WRITE") != null) {
            java.nio.file.Path to = java.nio.file.Path.of(System.getenv("OMERTA_WRITE"));
            for (String file : found.keySet()) {
                java.nio.file.Files.writeString(
                        to.resolve(file), found.get(file) + (file.equals(BELIEVED) ? "\n" : ""));
            }
            return;
        }
        assertEquals(expected, found);
    }
}
