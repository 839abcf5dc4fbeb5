package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.reports.answer.Answer;
import io.omerta.scenarios.builtin.ModelChanges;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.Outcome;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The transport, GossipSub and mining as scenarios configure them. */
class WorkloadOptionsTest {
    private static final String NETWORK =
            """
            schema_version: 2
            name: options
            replications: 1
            network: {preset: omerta, nodes: 60, loss: off, overlay: {type: random-regular, degree: 14}}
            """;

    private static RunOutcome run(String workload, String... settings) {
        return Runs.run(Runs.scenario(NETWORK + "workload: " + workload + "\n", settings));
    }

    private static double value(RunOutcome outcome, String metric) {
        return Objects.requireNonNull(Runs.metrics(outcome).get(metric), metric);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{type: gossip, messages: 3}",
                "{type: gossipsub, messages: 3}",
                "{type: kademlia, lookups: 40, bucket: 1}",
                "{type: block-propagation, blocks: 2, interval: 20 s}",
                "{type: mining, blocks: 5, interval: 10 s}",
                "{type: mempool, capacity: 50}",
                "{type: swim}",
                "{type: ping}",
                "{type: sessions, sessions: 1}"
            })
    void everyWorkloadRunsOverTheReliableTransport(String workload) {
        RunOutcome outcome = run(
                workload,
                "network={preset: omerta, nodes: 10, transport: reliable}",
                "duration=2 min",
                "faults=[{type: loss, at: 0 s, nodes: all, probability: 0.1}]");

        assertEquals(0, value(outcome, "network.drop_rate"));
        assertTrue(value(outcome, "network.retransmitted") > 0);
        assertEquals(Outcome.HELD, Runs.verdict(outcome, "accounting").outcome());
    }

    @Test
    void lostBlocksAreRetransmittedOrInconclusive() {
        String mining = "{type: mining, blocks: 1000, block_size: 2 kB}";
        String loss = "faults=[{type: loss, at: 0 s, nodes: all, probability: 0.05}]";
        RunOutcome datagrams = run(mining, loss, "network={preset: omerta, nodes: 6}");
        RunOutcome reliable = run(mining, loss, "network={preset: omerta, nodes: 6, transport: reliable}");

        assertTrue(value(datagrams, "mining.stale") > 0.02);
        assertTrue(Runs.unmet(datagrams.result()).toString().contains("network.transport: reliable"));
        assertTrue(value(reliable, "mining.stale") < 0.005);
        assertEquals(Outcome.HELD, reliable.result().outcome());
    }

    /** About 1,700 ties give a standard error of 0.012. */
    @Test
    void gammaHoldsOnARing() {
        RunOutcome outcome = run(
                "{type: mining, blocks: 6000, gamma: 0.6, pools: [{node: node_0, power: 0.35, strategy: selfish}]}",
                "network.nodes=20",
                "network.overlay={type: small-world, neighbours: 2, rewiring: 0}");

        assertEquals(0.6, value(outcome, "mining.gamma"), 0.04);
    }

    @Test
    void scoresSpareHonestPeersOfAQuietTopic() {
        String quiet = "{type: gossipsub, messages: 30, interval: 20 s}";
        double prunes = value(run(quiet), "gossipsub.prunes");
        double hasty = value(
                run(quiet, "workload.score={mesh_deliveries_decay: 0.9, mesh_deliveries_threshold: 0.1}"),
                "gossipsub.prunes");

        assertTrue(prunes < 10 && hasty > 100, prunes + " and " + hasty);
    }

    @Test
    void scoresDriveWithholdersOutOfMeshes() {
        String attacked = "{type: gossipsub, messages: 80, withholding: 0.4}";

        assertTrue(value(run(attacked), "gossipsub.mesh_withholding") < 0.1);
        assertTrue(value(run(attacked, "workload.scoring=false"), "gossipsub.mesh_withholding") > 0.25);
    }

    /** Without queues, since IDONTWANT recalls no copy that waits for a link. */
    @Test
    void idontwantSavesDuplicatesOfLargeMessages() {
        String large = "{type: gossipsub, messages: 10, size: 500 kB, validation: 100 ms, flood_publish: false}";
        RunOutcome with = run(large, "network.contention=none", "workload.idontwant=true");

        assertTrue(value(with, "gossipsub.duplicates")
                < 0.75 * value(run(large, "network.contention=none"), "gossipsub.duplicates"));
        assertTrue(Answer.of(with.result()).sentence().startsWith("Coverage: 100 %; median delay: "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    workload.outbound_degree=4                                | give at most 3
                    workload.score_degree=7                                   | give at most 6
                    workload.history_length=2                                 | at most history_length
                    workload.score={publish_threshold: -1}                    | at most gossip_threshold
                    workload.score={graylist_threshold: -50}                  | below publish_threshold
                    workload.score={mesh_deliveries_weight: 1}                | at most 0
                    network.transport=tcp                                     | reliable
                    network.transport={type: reliable, segment_size: 0 B}     | from 100 B to 65 kB
                    network.transport={type: reliable, receive_window: 100 B} | at least 1460 B
                    """)
    void impossibleSettingsAreRefusedWithTheRule(String setting, String rule) {
        String message = assertThrows(InvalidInputException.class, () -> run("{type: gossipsub}", setting))
                .getMessage();

        assertTrue(message.contains(rule), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{type: gossipsub, messages: 1}", "{type: mining, blocks: 2, gamma: 0.5}"})
    void onlyARunFromBeforeACorrectionIsToldOfIt(String workload) {
        Scenario scenario = Runs.scenario(NETWORK + "workload: " + workload);
        List<Metric> metrics = Runs.run(scenario).result().metrics();

        assertEquals(List.of(), ModelChanges.sinceRecorded(scenario, metrics));
        assertEquals(
                1, ModelChanges.sinceRecorded(scenario, metrics.subList(0, 3)).size());
    }
}
