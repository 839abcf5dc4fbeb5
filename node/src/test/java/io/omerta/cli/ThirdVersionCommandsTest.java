package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that take a scenario or a run, on sessions of protocol v3. */
class ThirdVersionCommandsTest {
    private static final String RENTALS =
            """
            schema_version: 3
            name: rentals
            replications: 1
            duration: 50 min
            network: {preset: omerta, nodes: 4, overlay: {type: complete}}
            faults: [{type: partition, at: 5 min, duration: 10 min, groups: [[node_0, node_1], [node_2, node_3]]}]
            workload:
              type: sessions
              session_duration: 2 min
              locks: [{at: 6 min, consumer: node_2, provider: node_3, amount: 1 cr}]
              ledger: {steward: node_1, backups: [{nodes: [node_2], at: 1 min}]}
            """;

    @TempDir
    Path folder;

    private String omerta(int status, String... words) {
        Transcript transcript = Transcript.ofFiles();
        String[] arguments = Arrays.stream(words)
                .map(word -> word.replace("{}", folder.toString()))
                .toArray(String[]::new);
        assertEquals(status, Omerta.run(transcript.terminal(), arguments), () -> transcript.out() + transcript.err());
        return transcript.out();
    }

    private String scenario(String more) {
        return SmallScenario.write(folder, "rentals.yaml", RENTALS + more).toString();
    }

    @Test
    void aRunIsReplayedReportedAndViewed() {
        omerta(0, "run", scenario(""), "--out={}/out", "--no-pictures");

        omerta(0, "replay", "{}/out/latest");
        omerta(0, "validate", "{}/out/latest/scenario.resolved.yaml");
        assertTrue(omerta(0, "report", "{}/out/latest", "--json").contains("books.firm"));
        assertTrue(omerta(0, "view", "{}/out/latest").contains(".html"));
    }

    @Test
    void theConsoleAndThePageLeadWithRentalsCompletedAndMoneyPaid() throws IOException {
        String out = omerta(0, "run", scenario(""), "--out={}/out", "--no-pictures");

        assertTrue(out.matches("(?s).*\n\n +sessions.completed +1 [^\n]*\n +money.paid .*"), out);
        assertTrue(Files.readString(folder.resolve("out/latest/index.html"))
                .contains("Rentals completed: 1; paid to providers: 0.03"));
    }

    @Test
    void aSweepShowsWhereNoRentalIsCompleted() {
        String sweep = scenario("sweep: {axes: [{key: workload.parameters.RECEIPT_EVERY, values: [10 s, 90 s]}]}\n");

        String out = omerta(0, "sweep", sweep, "--out={}/out", "--no-pictures", "--threads=1");

        assertTrue(
                out.matches("(?s).*RECEIPT_EVERY +sessions.completed +money.paid.* 10 s +1 +0.03.* 90 s +0 .*"), out);
    }

    @Test
    void aHuntFindsNoViolation() {
        omerta(0, "hunt", scenario(""), "--runs=6", "--to={}/found.yaml");
    }

    @Test
    void minimizingKeepsThePartitionThatDelaysFirmness() throws IOException {
        String late = scenario("expect: [{id: soon, metric: books.time_to_firm, over: every, at_most: 60}]\n");

        omerta(1, "minimize", late, "--runs=6", "--to={}/small.yaml");
        assertTrue(Files.readString(folder.resolve("small.yaml")).contains("partition"));
        omerta(1, "run", "{}/small.yaml", "--out={}/out", "--no-pictures");
    }
}
