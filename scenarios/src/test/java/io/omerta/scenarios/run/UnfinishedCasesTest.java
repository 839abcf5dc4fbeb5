package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.record.Metric;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A time until something is that of the cases that got there. Each workload says how many did not, and verdicts heed it. */
class UnfinishedCasesTest {
    /** Three of ten rumours are through before the network is split for good. */
    private static final String SPLIT =
            """
            network: {preset: omerta, nodes: 40, loss: off}
            workload: {type: gossip, messages: 10, interval: 20 s, fanout: 12}
            faults: [{type: partition, at: 55 s, groups: [{fraction: 0.5}, others]}]
            """;

    private static RunOutcome run(String text) {
        return Runs.run(Runs.scenario("schema_version: 1\nreplications: 2\n" + text));
    }

    private static Metric metric(RunOutcome outcome, String name) {
        return outcome.result().metrics().stream()
                .filter(metric -> metric.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static void assertLeavesOutAllBut(RunOutcome outcome, String share, String... times) {
        double finished = metric(outcome, share).estimate().value();
        assertTrue(finished > 0.05 && finished < 0.95, share + " is " + finished);
        for (String time : times) {
            assertEquals(1 - finished, metric(outcome, time).meanUnfinished(), 0.02, time);
        }
    }

    @Test
    void rumoursThatNeverGotSoFar() {
        RunOutcome outcome = run(SPLIT);
        assertLeavesOutAllBut(outcome, "gossip.complete", "gossip.t90", "gossip.last_completion");
        assertEquals(List.of(), metric(outcome, "gossip.coverage").unfinished());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    at_most: 1 min                                    | INCONCLUSIVE
                    at_most: 1 min, over: interval                    | INCONCLUSIVE
                    at_most: 1 min, over: every                       | INCONCLUSIVE
                    at_most: 1 min, over: any                         | INCONCLUSIVE
                    at_most: 1 min, over: rate, in_at_least: 0.1      | INCONCLUSIVE
                    equals: 1 s, tolerance: {absolute: 1 min}         | INCONCLUSIVE
                    at_least: 1 min                                   | INCONCLUSIVE
                    at_least: 1 min, over: every                      | INCONCLUSIVE
                    at_most: 1 ms                                     | VIOLATED
                    at_most: 1 ms, over: every                        | VIOLATED
                    at_least: 1 ms                                    | HELD
                    at_least: 1 ms, over: every                       | HELD
                    at_most: 1 min, unfinished_at_most: 0.5           | INCONCLUSIVE
                    at_most: 1 min, unfinished_at_most: 0.9           | HELD
                    at_most: 1 min, unfinished_at_most: 1, over: any  | HELD
                    at_least: 1 min, unfinished_at_most: 0.9          | VIOLATED
                    """)
    void aVerdictThatTheyCouldChangeStaysOpen(String statement, Outcome expected) {
        Verdict verdict = Runs.verdict(run(SPLIT + "expect: [{id: t, metric: gossip.t90, " + statement + "}]"), "t");
        assertEquals(expected, verdict.outcome(), verdict.measured());
        assertTrue(verdict.measured().contains("unfinished"), verdict.measured());
        assertEquals(
                expected == Outcome.INCONCLUSIVE,
                verdict.measured().contains("unfinished_at_most"),
                verdict.measured());
    }

    @Test
    void norIsAnythingEqualToSuchATime() {
        String expect =
                "expect: [{id: t, metric: network.delay_mean, equals: gossip.t90, tolerance: {absolute: 60000}}]";
        Verdict verdict = Runs.verdict(run(SPLIT + expect), "t");
        assertEquals(Outcome.INCONCLUSIVE, verdict.outcome());
        assertTrue(verdict.measured().contains("% of the cases are unfinished, where"), verdict.measured());
    }

    @Test
    void blocksAfterAPartition() {
        String blocks =
                """
                network: {preset: simblock-2019, nodes: 30, overlay: {type: random-degree}}
                workload: {type: block-propagation, blocks: 10}
                """;
        assertEquals(List.of(), metric(run(blocks), "propagation.t99").unfinished());
        RunOutcome split = run(blocks + "faults: [{type: partition, at: 30 min, groups: [{fraction: 0.5}, others]}]");
        // Each has reached everybody or half.
        double everybody = 2 * metric(split, "propagation.coverage").estimate().value() - 1;
        assertEquals(1 - everybody, metric(split, "propagation.t90").meanUnfinished(), 0.02);
    }

    @Test
    void lookupsThatFoundNothing() {
        RunOutcome outcome = run(
                """
                network: {preset: omerta, nodes: 60}
                workload: {type: kademlia, lookups: 30}
                faults: [{type: partition, at: 0 s, groups: [{fraction: 0.5}, others]}]
                """);
        assertLeavesOutAllBut(outcome, "kademlia.found", "kademlia.time");
    }

    @Test
    void messagesThatDidNotReachANode() {
        RunOutcome outcome = run(
                """
                network: {preset: omerta, nodes: 60, overlay: {type: random-regular, degree: 20}}
                workload: {type: gossipsub, messages: 10}
                faults: [{type: partition, at: 0 s, groups: [{fraction: 0.5}, others]}]
                """);
        assertLeavesOutAllBut(outcome, "gossipsub.coverage_on", "gossipsub.delay_p50", "gossipsub.delay_p99");
    }

    @Test
    void failuresThatCameTooLateToBeNoticed() {
        RunOutcome outcome = run(
                """
                duration: 1 min
                network: {preset: omerta, nodes: 20, loss: off}
                workload: {type: swim}
                faults:
                  - {type: crash, at: 5 s, nodes: [node_0]}
                  - {type: crash, at: 45 s, duration: 1 ms, nodes: [node_1]}
                  - {type: crash, at: 59999 ms, nodes: [node_2]}
                """);
        assertEquals(2.0 / 3, metric(outcome, "swim.first_probe").meanUnfinished(), 1e-9);
        assertEquals(2.0 / 3, metric(outcome, "swim.detection").meanUnfinished(), 1e-9);
        assertEquals(
                (18.0 + 18) / (19 + 18 + 18), metric(outcome, "swim.spread").meanUnfinished(), 1e-9);
    }

    @Test
    void feesTooLowToGetIntoABlock() {
        RunOutcome outcome = run(
                """
                duration: 2 d
                network: {preset: omerta, nodes: 2, loss: off}
                workload: {type: mempool, load: 2.2, capacity: 10}
                """);
        // Blocks have room for the 45 % that pay most.
        assertEquals(0.5, metric(outcome, "mempool.wait_median").meanUnfinished(), 0.25);
        assertEquals(0, metric(outcome, "mempool.wait_highest").meanUnfinished(), 0.02);
    }

    @Test
    void pingsThatAreHeldButNotThoseThatAreLost() {
        String pings =
                """
                duration: 200 s
                network: {preset: omerta, nodes: 10, loss: off}
                workload: {type: ping, interval: 1 s}
                """;
        RunOutcome held = run(pings + "faults: [{type: clog, at: 50 s, nodes: all}]");
        assertEquals(0.75, metric(held, "ping.delay_p99").meanUnfinished(), 0.03);
        RunOutcome lost = run(pings + "faults: [{type: loss, at: 50 s, nodes: all, probability: 0.9}]");
        assertEquals(0, metric(lost, "ping.delay_p99").meanUnfinished(), 0.01);
    }

    @Test
    void aCaseThatEndsAfterHoursIsNotTakenForEndless() {
        RunOutcome outcome = run(
                """
                network: {preset: omerta, nodes: 20, loss: off, overlay: {type: random-regular, degree: 8}}
                workload: {type: gossipsub, messages: 1, size: 100 MB}
                faults: [{type: throttle, at: 0 s, nodes: all, factor: 0.001}]
                """);
        double millis = metric(outcome, "gossipsub.delay_p99").estimate().value();
        assertTrue(millis > 3_600_000 && Double.isFinite(millis), String.valueOf(millis));
    }

    @Test
    void locksThatWereNotMade() {
        RunOutcome outcome = run(
                """
                network: {preset: omerta, nodes: 20}
                duration: 1 h
                workload: {type: sessions, sessions: 10, interval: 1 min}
                faults: [{type: loss, at: 270 s, nodes: all, probability: 1}]
                """);
        assertLeavesOutAllBut(outcome, "locks.made", "locks.median", "locks.p99");
    }
}
