package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.record.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A task that outlasts its lock stays on one VM, and no second of it is paid for twice. An hour costs 3.6 credits. */
class JobRenewalIT {
    private static final String SCENARIO =
            """
            schema_version: 3
            replications: 1
            duration: 4 h
            network: {preset: omerta, nodes: 3, loss: off, overlay: {type: complete}}
            workload:
              type: sessions
              roles: {consumers: [node_0], providers: [node_1]}
              balance: 500 cr
              amount: 3.6 cr
              hourly_rate: 3.6 cr
              metered:
                lock_duration: 1 h
                job: {consumer: node_0, tasks: 1, work: 70 min}
            """;

    private static Map<String, Double> run(String... settings) {
        RunOutcome run = Runs.run(Runs.scenario(SCENARIO, settings));
        for (String property : List.of("fair-pay", "steps-hold")) {
            assertNotEquals(
                    Outcome.VIOLATED, Runs.verdict(run, property).outcome(), Runs.verdict(run, property)::toString);
        }
        return Runs.metrics(run);
    }

    private static double of(Map<String, Double> metrics, String name) {
        return metrics.getOrDefault("job." + name, Double.NaN);
    }

    /** Seconds that were paid for beyond those that VMs ran. */
    private static double overpaid(Map<String, Double> metrics) {
        return of(metrics, "cost") * 1_000 - of(metrics, "machine_time") * 3_600;
    }

    private static void assertDoneOnOneMachine(Map<String, Double> metrics, int renewals, String when) {
        assertEquals(
                List.of(1.0, 1.0, (double) renewals),
                List.of(of(metrics, "done"), of(metrics, "machines"), of(metrics, "renewals")),
                when);
    }

    @Test
    void aTaskOfTwoDaysIsRenewedEvery21Hours() {
        Map<String, Double> metrics = run(
                "duration=3 d",
                "workload.amount=90 cr",
                "workload.metered.lock_duration=24 h",
                "workload.metered.job.work=48 h");
        assertDoneOnOneMachine(metrics, 2, "");
        assertEquals(48, of(metrics, "time"), 0.05);
        assertEquals(-2, overpaid(metrics), 2, "each session is rounded down to the second");
    }

    @Test
    void aLockThatRunsOutOfMoneyIsRenewedToo() {
        assertDoneOnOneMachine(run("workload.metered.lock_duration=10 h"), 1, "");
    }

    @Test
    void aStrangerIsRenewedToo() {
        assertDoneOnOneMachine(
                run(
                        "duration=12 h",
                        "workload.amount=30 cr",
                        "workload.metered.lock_duration=6 h",
                        "workload.metered.job.work=7 h",
                        "workload.metered.strangers=[node_0]"),
                1,
                "");
    }

    @Test
    void withoutMoneyForBothLocksTheSessionRunsToItsEnd() {
        Map<String, Double> metrics = run("workload.balance=6 cr");
        assertEquals(0, of(metrics, "renewals"));
        assertEquals(1, of(metrics, "work_lost"), 0.02);
    }

    @Test
    void timeThatWasPaidAheadIsNotPaidAgain() {
        Map<String, Double> metrics = run(
                "workload.changes=[{transaction: '00@2', replace: 'ahead_asked(consumer, rate)', with: 'AHEAD_MAX'}]");
        assertDoneOnOneMachine(metrics, 1, "");
        assertEquals(55, overpaid(metrics), 7, "only the last session's minute ahead is lost");
    }

    @Test
    void theLimitOnAPauseGoesByTheWholeRental() {
        Map<String, Double> metrics =
                run("faults=[{type: partition, at: 34 min, duration: 25 min, groups: [[node_0], others]}]");
        assertDoneOnOneMachine(metrics, 2, "");
    }

    /** The lock is made at the look after 30 minutes and the VM moves a minute later; each takes a few messages. */
    private static List<Integer> momentsMillis() {
        int step = Integer.getInteger("omerta.renewal.step", 150);
        List<Integer> moments = new ArrayList<>();
        for (int minute = 30; minute <= 31; minute++) {
            for (int millis = 0; millis <= 450; millis += step) {
                moments.add(minute * 60_000 + millis + 1);
            }
        }
        return moments;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "type: crash, nodes: [node_0], duration: 20 s",
                "type: crash, nodes: [node_0], duration: 12 min",
                "type: partition, groups: [[node_0], others], duration: 12 min"
            })
    void theMachineSurvivesAnOutageOfItsConsumerAtAnyStep(String fault) {
        for (int at : momentsMillis()) {
            Map<String, Double> metrics = run("faults=[{at: " + at + " ms, " + fault + "}]");
            assertDoneOnOneMachine(metrics, 1, "at " + at);
            assertTrue(overpaid(metrics) <= 1 && overpaid(metrics) >= -63, "at " + at + ": " + overpaid(metrics));
        }
    }

    @Test
    void aProviderThatCrashesAtAnyStepLosesTheMachineAndIsPaidAtMostAMinuteMore() {
        for (int at : momentsMillis()) {
            Map<String, Double> metrics =
                    run("faults=[{type: crash, nodes: [node_1], duration: 20 s, at: " + at + " ms}]");
            assertEquals(
                    List.of(1.0, 2.0, 1.0),
                    List.of(of(metrics, "done"), of(metrics, "machines"), of(metrics, "machines_lost")),
                    "at " + at);
            assertEquals(0, overpaid(metrics), 63, "at " + at);
        }
    }
}
