package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Verdict;
import org.junit.jupiter.api.Test;

/** Properties blame the protocol for nothing that a sleeper, a paused node or a liar is the cause of. */
final class WhoIsJudgedTest {
    private static final String ONE_LOCK =
            """
            schema_version: 3
            name: one-lock
            replications: 1
            duration: 10 h
            network: {preset: omerta, nodes: 6, loss: off, overlay: {type: complete}}
            workload:
              type: sessions
              locks: [{at: 1 min, consumer: node_0, provider: node_1, amount: 20 cr}]
            """;

    private static Verdict verdict(String id, String... overrides) {
        return Runs.verdict(Runs.run(Runs.scenario(ONE_LOCK, overrides)), id);
    }

    private static void assertOutcome(Outcome expected, Verdict verdict) {
        assertEquals(expected, verdict.outcome(), verdict::toString);
    }

    @Test
    void theMachinesOfALaptopAreNotLateWhileItSleeps() {
        assertOutcome(
                Outcome.HELD,
                verdict(
                        "ends-in-time",
                        "replications=4",
                        "duration=9 h",
                        "network.nodes=4",
                        "workload={type: sessions, session_duration: 1 h, sessions: 1, per_day: 6,"
                                + " metered: {laptops: all, awake_hours: 16}}"));
    }

    @Test
    void aMachineThatWasLateBeforeItsNodeWentDownIsFound() {
        String gone = "faults=[{type: crash, at: 9 h, nodes: all}]";
        assertOutcome(Outcome.HELD, verdict("ends-in-time", gone));
        assertOutcome(Outcome.VIOLATED, verdict("ends-in-time", gone, "workload.parameters={CLOSED_FOR: 400 h}"));
    }

    @Test
    void aProviderThatWaitsForAMachineWhichHasEndedIsFound() {
        Verdict ends = verdict(
                "ends-in-time",
                "workload.changes=[{transaction: 02@3, replace: KEEPING -> AWAITING_LAST on finish, with: KEEPING -> KEEPING on finish}]",
                "faults=[{type: crash, at: 5 min, nodes: [node_0]}]");
        assertOutcome(Outcome.VIOLATED, ends);
        assertTrue(ends.measured().contains("still in KEEPING"), ends::toString);
    }

    @Test
    void aPauseThatIsOverCountsAsLittleAsOneThatIsNot() {
        assertOutcome(
                Outcome.HELD,
                verdict(
                        "ends-in-time",
                        "network={preset: omerta, nodes: 20, loss: off}",
                        "faults=[{type: pause, at: 60.5 s, duration: 35939 s, nodes: [node_0, node_1]}]"));
    }

    @Test
    void sessionsThatFailAmongSleepersLeaveProgressOpen() {
        Verdict progress = verdict(
                "progress",
                "workload.metered.laptops=all",
                "faults=[{type: loss, at: 0 s, duration: 1 s, nodes: all, probability: 0.1}]",
                "then={after: 2 min, sessions: 6}");
        assertOutcome(Outcome.INCONCLUSIVE, progress);
        assertTrue(progress.measured().contains("laptops were suspended meanwhile"), progress::toString);
    }

    @Test
    void whatALiarSendsTwiceMayBeTakenTwice() {
        assertOutcome(
                Outcome.HELD,
                verdict(
                        "taken-once",
                        "duration=3 h",
                        "workload.faulty=[{nodes: [node_0], behaviour: forking-consumer}]",
                        "workload.locks+={at: 2 min, consumer: node_2, provider: node_3, amount: 1 cr}",
                        "workload.wire={ways: [replay]}"));
    }
}
