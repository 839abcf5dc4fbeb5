package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Verdict;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs in two phases: first anything may go wrong, then nothing does, and every session has to come to its end. */
class RecoveryTest {
    /** A partition that ends after a minute. */
    private static final String PARTITION =
            """
            schema_version: 3
            name: recovering
            replications: 1
            duration: 4 h
            network: {preset: omerta, nodes: 7, loss: off}
            workload:
              type: sessions
              until: lock
              sessions: 2
              amount: 5 cr
              roles:
                consumers: [node_0]
                providers: [node_1]
            faults: [{type: partition, at: 0 s, duration: 1 min, groups: [[node_0], others], in_flight: drop}]
            then: {after: 10 s, sessions: 3}
            """;

    private static Outcome progress(RunOutcome outcome) {
        return outcome.result().verdicts().stream()
                .filter(verdict -> verdict.id().equals("progress"))
                .map(Verdict::outcome)
                .findFirst()
                .orElseThrow();
    }

    private static double metric(RunOutcome outcome, String name) {
        return outcome.result().metrics().stream()
                .filter(metric -> metric.name().equals(name))
                .map(Metric::estimate)
                .findFirst()
                .orElseThrow()
                .value();
    }

    @Test
    void whateverFailedBeforeSessionsSucceedWhenTheLastFaultHasEnded() {
        RunOutcome outcome = Runs.run(Runs.scenario(PARTITION));

        assertEquals(Outcome.HELD, progress(outcome));
        assertTrue(metric(outcome, "sessions.failed") > 0, "the partition did no harm");
        assertEquals(3, metric(outcome, "recovery.sessions"));
        assertEquals(3, metric(outcome, "recovery.completed"));
    }

    /** The control: no offer arrives in time, on the best of networks. */
    @Test
    void aNetworkThatCannotRecoverIsReported() {
        RunOutcome outcome = Runs.run(Runs.scenario(PARTITION, "workload.parameters={OFFER_TIMEOUT: 1 ms}"));

        assertEquals(Outcome.VIOLATED, progress(outcome));
        assertEquals(0, metric(outcome, "recovery.completed"));
    }

    @Test
    void theHealedCoreSettlesEverySession() {
        RunOutcome outcome =
                Runs.run(ScenarioLoader.load(Path.of("protocol", "healed-core-v3.yaml"), List.of("replications=2")));

        assertEquals(
                List.of(),
                outcome.result().verdicts().stream()
                        .filter(verdict -> verdict.outcome() != Outcome.HELD)
                        .map(Verdict::id)
                        .toList());
        assertEquals(10, metric(outcome, "recovery.completed"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            faults[0].duration=forever           | a fault never ends, so the liveness phase cannot start
            duration=1 min                       | the run ends before the liveness phase
            workload={type: gossip, messages: 3} | the workload "gossip" has no liveness phase
            """)
    void whatCannotBeAskedIsRefused(String change, String expected) {
        InvalidInputException refused =
                assertThrows(InvalidInputException.class, () -> Runs.scenario(PARTITION, change));
        assertTrue(String.valueOf(refused.getMessage()).contains(expected), refused.getMessage());
    }
}
