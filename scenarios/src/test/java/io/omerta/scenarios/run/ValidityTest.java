package io.omerta.scenarios.run;

import static io.omerta.scenarios.run.DataRuns.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run that was not the experiment of its scenario does not hold. */
class ValidityTest {
    private static final String SCENARIO =
            """
            schema_version: 3
            replications: 1
            duration: 2 d
            network: {preset: omerta, nodes: 30}
            workload: {type: gossip, messages: 3, repair: {enabled: true}}
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            quoteCharacter = '`',
            textBlock =
                    """
            no_node_selected ! faults[0] has no node ! faults=[{type: crash, at: 1 s, nodes: {fraction: 0.01}}] ! faults[0].nodes={count: 1}
            fault_not_injected ! was never injected ! faults=[{type: crash, at: 1 h, nodes: {count: 1}}] ! faults[0].at=1 s
            ended_early ! without 1 of 3 rumours ! duration=15 s ! duration=1 min
            complete_overlay ! mesh is bypassed ! workload={type: gossipsub, messages: 2} ! network.overlay={type: random-regular, degree: 8}
            blocks_lost ! never sent again ! workload={type: mining, blocks: 100, block_size: 2 kB} ! network.transport=reliable
            precision_missed ! is not known to within ! replications={at_least: 10, at_most: 10, half_width: 0.0001, metric: gossip.t50} ! replications.half_width=0.9
            """)
    void aRunIsInconclusiveUntilTheCauseIsGone(String id, String reason, String cause, String remedy) {
        RunOutcome doubtful = Runs.run(Runs.scenario(SCENARIO, cause));

        assertEquals(Outcome.INCONCLUSIVE, doubtful.result().outcome());
        assertSays(reason, Runs.verdict(doubtful, "run." + id).measured());
        assertEquals(List.of(), doubtful.result().warnings());
        assertEquals(Outcome.HELD, run(cause, remedy).outcome());
    }

    @Test
    void aViolationOutweighsIt() {
        assertEquals(
                Outcome.VIOLATED,
                run("duration=15 s", "expect=[{metric: network.sent, over: every, at_most: 1}]")
                        .outcome());
    }

    @Test
    void anAttackIsNotResistedByARunWhoseFaultNeverCame() {
        String attack = "attack={id: X1, attacker: a peer, idea: It leaves., defence: Redundancy.,"
                + " happened: [{metric: network.sent, over: every, at_least: 1}], resisted: [{property: accounting}]}";
        for (String at : List.of("1 s", "1 h")) {
            String fault = "faults=[{type: crash, at: " + at + ", nodes: {count: 1}}]";

            assertEquals(
                    at.equals("1 s") ? Outcome.HELD : Outcome.INCONCLUSIVE,
                    Runs.run(Runs.scenario(SCENARIO, attack, fault))
                            .attacks()
                            .get(0)
                            .outcome());
        }
    }

    private static RunResult run(String... settings) {
        return Runs.run(Runs.scenario(SCENARIO, settings)).result();
    }
}
