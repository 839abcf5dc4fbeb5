package io.omerta.protocol.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * What sessions of transactions 02 to 05 come to is what was written down of them, and whoever changes a field of what is
 * said in them, or says it in another's place, is refused, save where a list says otherwise.
 */
class ScriptedSessionsTest {
    /**
     * What a session came to.
     *
     * @param transcript by states and messages
     * @param believed forgeries that a machine has taken
     */
    private record Played(String transcript, TreeSet<String> believed) {}

    private static Played play(ShippedTransactions transaction, String name) {
        ScriptedSessions.Script script = Objects.requireNonNull(
                        ScriptedSessions.of(transaction).get(name), name)
                .get();
        SessionHarness harness = script.harness();
        Transcript transcript = new Transcript();
        Forgeries forgeries = new Forgeries(harness, Set.of(transaction.id()));
        harness.transcript = transcript;
        harness.forgeries = forgeries;
        script.events().run();
        StringBuilder text = new StringBuilder("## " + name + "\n" + transcript.text(transaction.id()));
        harness.violations.forEach(
                violation -> text.append("violated ").append(violation).append('\n'));
        return new Played(text.toString(), forgeries.believed);
    }

    private static String transcripts(ShippedTransactions transaction) {
        return "transcripts-of-" + transaction.id() + ".txt";
    }

    private static String believed(ShippedTransactions transaction) {
        return "believed-of-" + transaction.id() + ".txt";
    }

    private static String written(ShippedTransactions transaction) throws IOException {
        String file = transcripts(transaction);
        try (InputStream stream = Objects.requireNonNull(ScriptedSessionsTest.class.getResourceAsStream(file), file)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void assertAsWritten(ShippedTransactions transaction) throws IOException {
        StringBuilder transcripts = new StringBuilder();
        TreeSet<String> believed = new TreeSet<>();
        for (String name : ScriptedSessions.of(transaction).keySet()) {
            Played played = play(transaction, name);
            transcripts.append(played.transcript());
            believed.addAll(played.believed());
        }
        Map<String, String> expected = new LinkedHashMap<>();
        expected.put(transcripts(transaction), written(transaction));
        expected.put(believed(transaction), String.join("\n", ForgeriesTest.listed(believed(transaction))));
        Map<String, String> found = new LinkedHashMap<>();
        found.put(transcripts(transaction), transcripts.toString());
        found.put(believed(transaction), String.join("\n", believed));
        assertEquals(expected, found);
    }

    @Test
    void countsAreThoseOfTheDesign() {
        Map<String, Long> counts = TranscriptsTest.counts(
                ShippedTransactions.SETTLEMENT.compile(),
                ShippedTransactions.STATE_QUERY.compile(),
                ShippedTransactions.STATE_AUDIT.compile(),
                ShippedTransactions.HEALTH_CHECK.compile());
        assertEquals(
                "{WITNESS_COUNT=5, WITNESS_THRESHOLD=3, MIN_HIGH_TRUST_WITNESSES=2, HIGH_TRUST_THRESHOLD=1000,"
                        + " MAX_PRIOR_INTERACTIONS=5, CANDIDATE_FLOOR=10, SIGNATURE_ATTEMPTS=3, RESULT_ATTEMPTS=8,"
                        + " K_PAYMENT_PPM=10000, SHARE_UNIT=1000000000, TRUST_MILLI_MAX=1000000000000, FINDINGS_MAX=3,"
                        + " MAX_ROUNDS=3, WITNESSES_PER_ROUND=2, QUERIES_PER_PERIOD=10, STRANGERS_PER_PERIOD=10,"
                        + " PROOFS_PER_PERIOD=10, PROOF_WITNESSES_MAX=16, AUDITS_PER_PERIOD=1, PAGES_MAX=7,"
                        + " PAGE_BYTES_MAX=131072, REQUESTS_MAX=256, COUNTERPARTIES_MAX=32, KEEPERS_MAX=4,"
                        + " AUDITORS_MAX=16, PROOFS_MAX=16, TRIGGERS_PER_EPOCH=3, FULL_AUDIT_ABOVE=500, EVIDENCE_MAX=4}",
                counts.toString());
    }

    @Test
    void settlementsComeToWhatWasWrittenDown() throws IOException {
        assertAsWritten(ShippedTransactions.SETTLEMENT);
    }

    @Test
    void queriesComeToWhatWasWrittenDown() throws IOException {
        assertAsWritten(ShippedTransactions.STATE_QUERY);
    }

    @Test
    void auditsComeToWhatWasWrittenDown() throws IOException {
        assertAsWritten(ShippedTransactions.STATE_AUDIT);
    }

    @Test
    void checksComeToWhatWasWrittenDown() throws IOException {
        assertAsWritten(ShippedTransactions.HEALTH_CHECK);
    }
}
