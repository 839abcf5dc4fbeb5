package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.run.model.CoverageTable;
import io.omerta.sim.record.Table;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Sessions count the transitions that their machines take, and runs the faults that strike. */
class CoverageTest {
    private static final String LOCK =
            """
            schema_version: 3
            name: one-lock
            replications: 2
            duration: 10 min
            network: {preset: omerta, nodes: 14, loss: off}
            workload: {type: sessions, until: lock, sessions: 1}
            """;

    private static final String SERVED = "OFFERED -> WEIGHING on LOCK_MADE";
    private static final String EXPIRED = "OFFERED -> EXPIRED on timeout(OFFER_LIFE)";

    @Test
    void theWayOfALockIsCoveredAndItsExpiryIsNot() {
        RunOutcome outcome = Runs.run(Runs.scenario(LOCK));

        assertEquals(2, outcome.coverage().groups().get("00@2 Provider").get(SERVED));
        assertTrue(outcome.coverage().missed("00@2 Provider").contains(EXPIRED));
    }

    @Test
    void aFaultThatTheRunDoesNotLiveToSeeHasNotStruck() {
        RunOutcome outcome = Runs.run(Runs.scenario(
                LOCK,
                "faults=[{type: pause, at: 1 s, duration: 1 s, nodes: all},"
                        + " {type: crash, at: 10 d, duration: 1 s, nodes: all}]",
                "duration=1 h"));

        assertEquals(List.of("Pause"), outcome.coverage().hit("faults"));
    }

    @Test
    void theResultSaysWhatNeverHappened() {
        Table table = Runs.run(Runs.scenario(LOCK)).result().tables().stream()
                .filter(each -> each.id().equals(CoverageTable.ID))
                .findFirst()
                .orElseThrow();

        String provider = table.rows().stream()
                .filter(row -> row.get(0).equals("00@2 Provider"))
                .map(row -> row.get(3))
                .findFirst()
                .orElseThrow();
        assertTrue(provider.contains(EXPIRED) && !provider.contains(SERVED), provider);
    }

    @Test
    void whatAnAttackNeedsIsCountedWithTheRest() {
        RunOutcome outcome = Runs.run(
                Runs.scenario(
                        LOCK
                                + """
                attack:
                  id: A1
                  attacker: nobody
                  idea: There is none.
                  defence: None is needed.
                  happened:
                    - {id: locked, metric: sessions.locked, over: any, at_least: 1}
                    - {id: failed, metric: sessions.failed, over: any, at_least: 1}
                  resisted: [{property: steps-hold}]
                """));

        assertEquals(List.of("A1 locked"), outcome.coverage().hit(CoverageTable.ATTACKS));
        assertEquals(List.of("A1 failed"), outcome.coverage().missed(CoverageTable.ATTACKS));
        assertTrue(
                CoverageTable.line(outcome.coverage()).endsWith(" kinds of faults, 1 of 2 steps of attacks"),
                CoverageTable.line(outcome.coverage()));
    }
}
