package io.omerta.cli.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
class DevnetCompareIT {
    /** Two consumers at one provider, with a price, a steward and witnesses that are not a devnet's own. */
    private static final String SCENARIO =
            """
            schema_version: 3
            duration: 45 s
            network: {preset: omerta, nodes: 4, loss: off}
            workload:
              type: sessions
              hourly_rate: 0.5 cr
              session_duration: 3 s
              ledger: {steward: node_3, witnesses: [node_0]}
              locks:
                - {at: 1 s, consumer: node_0, provider: node_2, amount: 5 cr}
                - {at: 2 s, consumer: node_1, provider: node_2, amount: 5 cr}
            """;

    @TempDir
    Path temporary;

    private String compare(int status, String scenario) throws IOException {
        Path file = Files.writeString(temporary.resolve("scenario.yaml"), scenario);
        Transcript transcript = Transcript.ofFiles();
        int exit = Omerta.run(transcript.terminal(), "devnet", "compare", file.toString());
        String said = transcript.err() + transcript.out();
        assertEquals(status, exit, said);
        return said;
    }

    @Test
    void simulatorAndLiveNodesAgree() throws IOException {
        String said = compare(0, SCENARIO + "variants: [{name: one}, {name: other}]\n");

        assertTrue(said.contains("variants and swarm are left out"), said);
        assertEquals(
                2,
                said.lines()
                        .filter(line -> line.matches(".*the same outcome.* paid 0\\.000\\d+ credits.*"))
                        .count(),
                said);
    }

    @Test
    void theyDifferIfOnlySimulatedMachinesAreSlowToBoot() throws IOException {
        String said = compare(1, SCENARIO + "  metered: {machines: {boot: 5 min}}\n");

        assertTrue(said.contains("live nodes do not have workload.metered.machines"), said);
        // Whether so small a payment is a difference by itself depends on how late this computer delivers messages.
        assertTrue(said.contains("01@2 Provider at node_2: STARTING in the simulator, ENDED on live nodes"), said);
        assertTrue(said.contains("paid as closed on live nodes"), said);
        assertTrue(said.contains("credits, in the simulator 0\n"), said);
        assertTrue(said.contains("outcomes, ledgers and counts: not the same"), said);
    }
}
