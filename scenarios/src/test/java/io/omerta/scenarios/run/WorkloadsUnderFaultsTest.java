package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shipped workloads away from the networks of their published figures: with faults, and on overlays of unusual shapes. */
class WorkloadsUnderFaultsTest {
    private static final String NETWORK =
            """
            schema_version: 1
            name: troubled
            replications: 1
            network: {preset: omerta, nodes: 40, loss: off, overlay: {type: random-regular, degree: 12}}
            """;

    private static final String GOSSIPSUB = "{type: gossipsub, messages: 20, flood_publish: false}";

    private static final String STAR = "network.overlay={type: explicit, links: ["
            + IntStream.range(1, 40)
                    .mapToObj(leaf -> "[node_0, node_" + leaf + "]")
                    .collect(Collectors.joining(", "))
            + "]}";

    private record Seen(Map<String, Double> metrics) {
        double of(String name) {
            return Objects.requireNonNull(metrics.get(name), name);
        }
    }

    private static RunOutcome outcome(String workload, String... settings) {
        return Runs.run(Runs.scenario(NETWORK + "workload: " + workload + "\n", settings));
    }

    private static Seen run(String workload, String... settings) {
        return new Seen(Runs.metrics(outcome(workload, settings)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{type: gossip, messages: 5}",
                "{type: gossipsub, messages: 5}",
                "{type: kademlia, lookups: 5}",
                "{type: block-propagation, blocks: 5}",
                "{type: mining, blocks: 5}",
                "{type: mempool}",
                "{type: swim}",
                "{type: ping}"
            })
    void nodesThatArePausedOrDownSendNothing(String workload) {
        for (String fault : List.of("pause", "crash")) {
            Seen seen = run(workload, "duration=1 h", "faults=[{type: " + fault + ", at: 0 s, nodes: all}]");
            assertEquals(0, seen.of("network.sent"), fault);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"mining", "block-propagation"})
    void aRunInWhichNobodyIsLeftToMineSaysSo(String type) {
        assertEquals(
                List.of("the run ended without 5 of 5 blocks; the results cover only the time until then"),
                Runs.unmet(outcome("{type: " + type + ", blocks: 5}", "faults=[{type: crash, at: 0 s, nodes: all}]")
                        .result()));
    }

    /** Else all forty would find one at the moment when they wake. */
    @Test
    void minersDoNotMakeUpForAPause() {
        Seen seen = run("{type: mining, blocks: 20}", "faults=[{type: pause, at: 0 s, duration: 10 d, nodes: all}]");
        assertEquals(0, seen.of("mining.stale"));
    }

    @Test
    void whatIsRarerThanVirtualTimeIsLongNeverHappens() {
        assertEquals(0, run("{type: mempool, load: 1e-12}", "duration=1 h").of("mempool.mined"));
    }

    @Test
    void restartedNodesBuildTheirMeshes() {
        Seen seen = run(GOSSIPSUB, "faults=[{type: crash, at: 0 s, duration: 1 ms, nodes: all}]");
        assertEquals(1, seen.of("gossipsub.coverage"));
        assertTrue(seen.of("gossipsub.mesh") >= 5);
    }

    @Test
    void thoseWhoAreLeftPublishAndMendTheirMeshes() {
        Seen seen = run(GOSSIPSUB, "faults=[{type: crash, at: 5 s, nodes: {count: 20}}]", "workload.scoring=false");
        assertEquals(1, seen.of("gossipsub.coverage_on"));
        assertEquals(0.5, seen.of("gossipsub.coverage"));
        assertTrue(seen.of("network.drop_rate") < 0.01, "nothing is sent over a connection that broke");
    }

    @Test
    void whereAllWithholdNothingSpreads() {
        assertEquals(0, run(GOSSIPSUB, "workload.withholding=1").of("gossipsub.coverage"));
    }

    @Test
    void messagesHaveTimeToArriveHoweverQuickTheHeartbeat() {
        assertEquals(1, run(GOSSIPSUB, "workload.heartbeat=20 ms").of("gossipsub.coverage"));
    }

    /** With meshes that pass nothing on in time, gossip alone carries a message: for longer than three heartbeats. */
    @Test
    void gossipGoesOnFromWhereAMessageHasCome() {
        Seen seen = run(
                "{type: gossipsub, messages: 3, degree: 1, low_degree: 1, high_degree: 1, scoring: false}",
                "network.overlay={type: small-world, neighbours: 2, rewiring: 0}");
        assertEquals(1, seen.of("gossipsub.coverage"));
    }

    /** The others are 1, 1, 2, 2 ... 19, 19 and 20 hops away; a few are reached sooner the longer way round. */
    @Test
    void allHopsOfARingCount() {
        Seen seen = run(GOSSIPSUB, "network.overlay={type: small-world, neighbours: 2, rewiring: 0}");
        assertTrue(seen.of("gossipsub.hops") >= 400.0 / 39, seen::toString);
        assertTrue(seen.of("gossipsub.hops") < 11, seen::toString);
    }

    @Test
    void aCopyOfAnAnswerIsNoSecondAnswer() {
        String lookups = "{type: kademlia, lookups: 200, bucket: 2, parallel: 1}";
        Seen plain = run(lookups);
        Seen doubled = run(lookups, "faults=[{type: duplicate, at: 0 s, nodes: all, probability: 1}]");
        assertEquals(plain.of("kademlia.found"), doubled.of("kademlia.found"));
        assertEquals(plain.of("kademlia.requests"), doubled.of("kademlia.requests"), 1e-9);
    }

    /** Every node hears once what is new to it, and all other copies tell it nothing. */
    @Test
    void copiesOfRumoursCountAsPushes() {
        Seen seen = run(
                "{type: gossip, messages: 1, fanout: 10}",
                "faults=[{type: duplicate, at: 0 s, nodes: all, probability: 1}]");
        assertEquals(1 - 39 / (2.0 * 40 * 10), seen.of("gossip.redundancy"), 1e-9);
    }

    @Test
    void theHubOfAStarPassesBlocksOn() {
        assertEquals(0, run("{type: mining, blocks: 200}", STAR).of("mining.stale"), 0.02);
    }

    @Test
    void theHubOfAStarPassesTransactionsOn() {
        String fees = "{type: mempool, capacity: 10, load: 0.5}";
        assertEquals(
                run(fees, "duration=1 d").of("mempool.wait_highest"),
                run(fees, "duration=1 d", STAR).of("mempool.wait_highest"),
                0.05);
    }

    @Test
    void minersThatAreDownFindNoBlocks() {
        String fees = "{type: mempool, capacity: 10, load: 0.9}";
        Seen seen = run(fees, "duration=2 d", "faults=[{type: crash, at: 0 s, nodes: {count: 20}}]");
        // Of 288 blocks half are found, and those are full.
        assertEquals(1440, seen.of("mempool.mined"), 250);
    }

    /** Whenever it comes back, some word of its failure may be on its way. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5, 6})
    void aMemberThatIsBackIsNotBuriedByOldNews(int awaySeconds) {
        Seen seen = run(
                "{type: swim, period: 2 s, timeout: 1 s, suspicion: 0}",
                "duration=2 min",
                "faults=[{type: crash, at: 10 s, duration: " + 2 * awaySeconds + " s, nodes: {count: 2}}]");
        assertEquals(0, seen.of("swim.errors"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{type: swim}", "{type: sessions, sessions: 5, until: lock}"})
    void aNodeThatLosesItsDiskWhileItIsDownHasCrashedOnce(String workload) {
        String crash = "{type: crash, at: %d s, duration: %d s, nodes: [node_1], lose_durable_state: true}";
        String first = crash.formatted(10, 60);

        Seen once = run(workload, "duration=2 min", "faults=[" + first + "]");
        Seen twice = run(workload, "duration=2 min", "faults=[" + first + ", " + crash.formatted(13, 5) + "]");

        String metric = workload.contains("swim") ? "swim.detection" : "sessions.crashes";
        assertTrue(once.of(metric) > 0);
        assertEquals(once.of(metric), twice.of(metric));
    }

    @Test
    void aRoleThatNobodyPlaysIsAnEmptyList() {
        Map<String, Double> seen = Runs.metrics(Runs.run(ScenarioLoader.load(
                Path.of("commit", "commit.yaml"), List.of("workload.roles.Participant=0", "replications=1"))));
        assertEquals(0, seen.get("network.sent"));
    }
}
