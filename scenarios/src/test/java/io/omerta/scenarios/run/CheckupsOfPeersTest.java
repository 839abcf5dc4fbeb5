package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.record.Outcome;
import io.omerta.sim.study.Coverage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Simulated peers of version 2 begin by themselves what live ones do. */
class CheckupsOfPeersTest {
    /** Node 5 sleeps within the hour after the lock, and cannot know whether it has missed a rival. */
    private static final String NAP =
            """
            schema_version: 2
            name: nap
            replications: 1
            duration: 130 min
            network: {preset: omerta, nodes: 8, loss: off, overlay: {type: complete}}
            workload:
              type: sessions
              metered: {with_witnesses: all}
              session_duration: 5 min
              locks: [{at: 2 min, consumer: node_0, provider: node_1, amount: 5 cr}]
            faults: [{type: pause, at: 10 min, duration: 30 min, nodes: [node_5]}]
            """;

    private static long taken(Coverage coverage, String role, String transition) {
        return coverage.groups().get(role).get(transition);
    }

    @Test
    void theyCheckTheirWitnessesAuditWhomTheyBelieveAndAskWhatTheyMissed() {
        RunOutcome outcome = Runs.run(Runs.scenario(NAP));
        Coverage coverage = outcome.coverage();

        assertTrue(
                taken(coverage, "05@2 Owner", "ASKING -> COUNTING auto") > 0, "all witnesses have answered somebody");
        assertTrue(taken(coverage, "04@2 Auditor", "JUDGING -> CLEAN auto") > 0, "an audit has found nothing");
        assertEquals(0, taken(coverage, "04@2 Auditor", "JUDGING -> LIAR auto"));
        assertTrue(
                taken(coverage, "03@2 Requester", "COLLECTING -> COLLECTING on STATE_WORD") > 0, "who slept was told");
        assertEquals(
                List.of(),
                outcome.result().verdicts().stream()
                        .filter(verdict -> verdict.outcome() == Outcome.VIOLATED)
                        .toList());
    }

    @Test
    void anOtherRuleOfTheirsCanBeTried() {
        Coverage coverage = Runs.run(Runs.scenario(
                        NAP,
                        "duration=70 min",
                        "faults=[]",
                        "workload.changes=[{transaction: \"05@2\", replace: \"and LENGTH(witnesses) > 0\","
                                + " with: \"and LENGTH(witnesses) > 5\"}]"))
                .coverage();

        assertEquals(0, taken(coverage, "05@2 Owner", "IDLE -> ASKING on check"));
        assertTrue(taken(coverage, "05@2 Owner", "IDLE -> FAILED on check else") > 0);
    }
}
