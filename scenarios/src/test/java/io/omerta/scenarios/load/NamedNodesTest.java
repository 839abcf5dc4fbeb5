package io.omerta.scenarios.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.ScenarioFile;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Groups with names, pairs of regions with laws of their own, and nodes that come and go as hosts once did. */
class NamedNodesTest {
    private static final String SCENARIO =
            """
            schema_version: 1
            replications: 2
            network: {preset: omerta, nodes: 40, loss: off}
            workload: {type: ping, interval: 1 s}
            duration: 1 min
            """;

    @TempDir
    Path folder;

    private Path file;

    @BeforeEach
    void write() throws IOException {
        file = Files.writeString(folder.resolve("named.yaml"), SCENARIO);
    }

    private double value(String metric, String... changes) {
        RunResult result = ScenarioFile.run(file, changes);
        return result.metrics().stream()
                .filter(each -> each.name().equals(metric))
                .map(Metric::estimate)
                .mapToDouble(estimate -> estimate.value())
                .findFirst()
                .orElseThrow();
    }

    private String refusal(String... changes) {
        return String.valueOf(assertThrows(InvalidInputException.class, () -> ScenarioFile.run(file, changes))
                .getMessage());
    }

    /** Were the group drawn anew, three quarters would be cut off, and messages between the two sets would be lost. */
    @Test
    void aGroupIsTheSameNodesWhereverItIsNamed() {
        String group = "network.groups={half: {fraction: 0.5}}";
        String crash = "{type: crash, at: 0 s, nodes: {group: half}}";

        assertEquals(
                value("network.drop_rate", group, "faults=[" + crash + "]"),
                value("network.drop_rate", group, "faults=[" + crash + ", " + crash + "]"),
                0.01);
        assertEquals(0.5, value("network.drop_rate", group, "faults=[" + crash + "]"), 0.05);
    }

    @Test
    void aGroupThatIsNotThereIsNamed() {
        String message = refusal("network.groups={half: all}", "faults=[{type: crash, at: 0 s, nodes: {group: hal}}]");

        assertTrue(message.contains("unknown group \"hal\""), message);
        assertTrue(message.contains("did you mean \"half\"?"), message);
    }

    @Test
    void aPairOfRegionsCanHaveALawOfItsOwn() {
        String constant = "network.delay_law={law: constant}";
        String regions = "network.regions={europe: 0.5, asia: 0.5}";
        String wild =
                "network.pairs=[{from: europe, to: asia, delay_law: {law: lognormal, coefficient_of_variation: 2}}]";

        double calm = value("network.delay_p99", constant, regions);
        assertTrue(value("network.delay_p99", constant, regions, wild) > 2 * calm);
        assertEquals(calm, value("network.delay_p99", constant, regions, wild.replace("europe", "japan")), 1e-9);
        assertTrue(refusal(wild.replace("]", ", {from: asia, to: europe, delay_law: {law: constant}}]"))
                .contains("the pair of asia and europe is given twice"));
    }

    @Test
    void nodesFollowHostsThatSomebodyWatched() throws IOException {
        Files.writeString(folder.resolve("seen.csv"), "host;from;until\na;0;30\na;40;50\nb;30,0;60\n");
        String churn = "faults=[{type: recorded-churn, at: 0 s, nodes: all, file: seen.csv, unit: s}]";

        // From 40 to 50 s everybody is there and sends, else half of them, to anybody: 900 of 1,400 messages arrive.
        assertEquals(900 / 1400.0, value("ping.delivered", churn), 0.04);
        assertEquals(1, value("ping.delivered"));
    }

    @Test
    void aTableOfSessionsThatMakesNoSenseIsRefusedWithItsLine() throws IOException {
        String churn = "faults=[{type: recorded-churn, at: 0 s, nodes: all, file: seen.csv, unit: s}]";

        Files.writeString(folder.resolve("seen.csv"), "a,0,30\na,50,40\n");
        assertTrue(refusal(churn).contains("seen.csv:2: a session needs a host, a start and a later end"));
        Files.writeString(folder.resolve("seen.csv"), "a,0,30\na,20,40\n");
        assertTrue(refusal(churn).contains("\"a\" has overlapping sessions"));
        Files.writeString(folder.resolve("seen.csv"), "\n");
        assertTrue(refusal(churn).contains("the table has no sessions"));
    }

    @Test
    void coverageCanBeCountedOverThoseWhoWereOn() {
        String gossip = "workload={type: gossip, messages: 5, fanout: 8, interval: 5 s}";
        String away = "faults=[{type: crash, at: 0 s, nodes: {fraction: 0.5}}]";

        assertTrue(value("gossip.coverage", gossip, away) < 0.51);
        assertTrue(value("gossip.coverage_on", gossip, away) > 0.95);
    }
}
