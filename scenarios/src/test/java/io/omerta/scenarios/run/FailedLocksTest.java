package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.study.Records;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A lock fails for what the network or the protocol does, never for want of money, and the run says why. */
final class FailedLocksTest {
    private static final String ONE_CONSUMER =
            """
            schema_version: 3
            name: one-consumer
            replications: 1
            duration: 15 min
            network: {preset: omerta, nodes: 6, loss: off, overlay: {type: complete}}
            workload:
              type: sessions
              balance: 30 cr
              amount: 10 cr
              sessions: 4
              arrivals: periodic
              interval: 1 min
              session_duration: 20 min
              roles: {consumers: [node_0], providers: [node_1], providers_known: 1}
            """;

    /** The provider is down when the second lock is asked for. */
    private static final String[] ABSENT_PROVIDER = {
        "workload.sessions=2", "faults=[{type: crash, at: 90 s, duration: 5 min, nodes: [node_1]}]"
    };

    private static RunOutcome run(String... overrides) {
        return Runs.run(Runs.scenario(ONE_CONSUMER, overrides));
    }

    private static void assertLocks(int made, int unaffordable, RunOutcome run) {
        Map<String, Double> metrics = Runs.metrics(run);
        assertEquals(
                List.of((double) made, 0.0, (double) unaffordable),
                List.of(
                        metrics.get("sessions.locked"),
                        metrics.get("sessions.failed"),
                        metrics.get("sessions.unaffordable")));
    }

    @Test
    void aConsumerCannotAffordWhatLeavesNothingForTheFees() {
        assertLocks(2, 2, run());
    }

    @Test
    void aLockThatWasNeverSignedCostsNothing() {
        RunOutcome run = run(
                "workload.balance=10.02 cr",
                "workload.sessions=2",
                "workload.interval=5 min",
                "faults=[{type: crash, at: 0 s, duration: 8 min, nodes: [node_1]}]");
        assertEquals(1, Runs.metrics(run).get("sessions.failed"));
        assertEquals(1, Runs.metrics(run).get("sessions.locked"));
    }

    @Test
    void aChartSaysWhyLocksFailed() {
        Chart.Bars reasons = (Chart.Bars) run(ABSENT_PROVIDER).result().charts().stream()
                .filter(chart -> chart.id().equals("lock-failures"))
                .findFirst()
                .orElseThrow();
        assertEquals(List.of("the provider is offline"), reasons.categories());
        assertArrayEquals(new double[] {1}, reasons.values()[0]);
    }

    @Test
    void everyLockThatCountsAsFailedHasItsTimeInTheTableOfSessions() {
        RunOutcome run = run(ABSENT_PROVIDER);
        Records sessions = run.data().findings().get("").get(0).records().get(0);
        int failed = sessions.columns().indexOf("failed_s");
        assertEquals(1, Runs.metrics(run).get("sessions.failed"));
        assertEquals(
                1, Arrays.stream(sessions.rows()).filter(row -> row[failed] > 0).count());
    }

    @Test
    void progressNamesTheReason() {
        Verdict progress = Runs.verdict(
                run("then={after: 0 s, sessions: 1}", "workload.parameters={OFFER_TIMEOUT: 1 ms}"), "progress");
        assertTrue(progress.measured().endsWith("has not completed: the provider does not answer"), progress::toString);
    }
}
