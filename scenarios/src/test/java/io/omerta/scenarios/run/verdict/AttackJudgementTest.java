package io.omerta.scenarios.run.verdict;

import static io.omerta.scenarios.run.Runs.verdict;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.AttackTrial;
import io.omerta.scenarios.run.Occurrences;
import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.Runs;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rumours are the attack's victims: with few to tell they do not get around. */
class AttackJudgementTest {
    private static final String SILENCE =
            """
            schema_version: 1
            name: silence
            replications: 4
            network: {preset: omerta, nodes: 30}
            workload: {type: gossip, messages: 5, interval: 1 s, fanout: 8}
            variants:
              - {name: defended}
              - {name: silent, set: {workload.fanout: 1}}
            attack:
              id: A1
              attacker: nobody
              idea: Few are told.
              defence: Many are.
              happened:
                - {id: told, metric: gossip.coverage, over: any, at_least: 0.01}
              resisted:
                - {id: heard, metric: gossip.coverage, over: every, at_least: 0.8}
                - {property: accounting}
              controls:
                - {variant: silent, without: many-ears}
            """;

    @Test
    void anAttackThatIsResistedAndSucceedsWithoutTheDefenceIsHeld() {
        RunOutcome outcome = run();

        assertEquals(Outcome.HELD, outcome.result().outcome());
        assertEquals(new Occurrences(0, 4), outcome.attacks().get(0).succeeded());
        assertEquals(new Occurrences(4, 4), outcome.attacks().get(1).succeeded());
        assertEquals(List.of("many-ears"), outcome.attacks().get(1).without());
    }

    @Test
    void aControlInWhichTheAttackFailsIsAViolation() {
        RunOutcome outcome = run("variants[1].set={workload.fanout: 8}");

        assertEquals(Outcome.VIOLATED, outcome.result().outcome());
        assertTrue(verdict(outcome, "silent/attack.control").measured().contains("nothing shows"));
    }

    @Test
    void anAttackThatSucceedsIsAViolationWithAReplay() {
        RunOutcome outcome = run("variants[0].set={workload.fanout: 1}");

        Verdict heard = verdict(outcome, "defended/heard");
        assertEquals(Outcome.VIOLATED, heard.outcome());
        assertTrue(heard.replay().contains("--variant defended --seed "), heard.replay());
    }

    @Test
    void anAttackThatDidNotTakePlaceIsInconclusiveWhateverElseHolds() {
        RunOutcome outcome = run("attack.happened[0].at_least=2");

        assertEquals(Outcome.INCONCLUSIVE, outcome.result().outcome());
        assertEquals(
                List.of(Outcome.INCONCLUSIVE, Outcome.INCONCLUSIVE),
                outcome.attacks().stream().map(AttackTrial::outcome).toList());
    }

    @Test
    void aVariantAloneIsJudgedAsInTheWholeRun() {
        RunOutcome whole = run();
        RunOutcome alone = Runs.run(Runs.scenario(SILENCE).variants().get(1).scenario());

        assertEquals(whole.attacks().get(1).outcome(), alone.attacks().get(0).outcome());
        assertEquals(whole.attacks().get(1).without(), alone.attacks().get(0).without());
    }

    @Test
    void aPropertyThatNoRunIsCheckedForIsRefused() {
        InvalidInputException refused =
                assertThrows(InvalidInputException.class, () -> run("attack.resisted[1].property=acounting"));

        String message = String.valueOf(refused.getMessage());
        assertTrue(message.contains("unknown property \"acounting\"") && message.contains("accounting"), message);
    }

    @Test
    void aSeedThatDidNotObserveWhatIsToBeResistedIsNoEvidenceOfResistance() {
        RunOutcome outcome = run(
                "replications=20",
                "workload={type: gossip, messages: 1, fanout: 3}",
                "attack.resisted[0]={id: soon, metric: gossip.t90, over: every, at_most: 1 h}");
        long observed = outcome.result().metrics().stream()
                .filter(metric -> metric.name().equals("defended/gossip.t90"))
                .findFirst()
                .orElseThrow()
                .estimate()
                .count();

        assertTrue(observed > 0 && observed < 20, "some rumours reach nine tenths, and some do not");
        assertEquals(new Occurrences(0, observed), outcome.attacks().get(0).succeeded());
    }

    @Test
    void seedsWithoutAnAttackDoNotCarryAMean() {
        String few = "workload={type: gossip, messages: 1, fanout: 2}";
        double mean = run(few).result().metrics().stream()
                .filter(metric -> metric.name().equals("defended/gossip.coverage"))
                .findFirst()
                .orElseThrow()
                .estimate()
                .value();

        RunOutcome outcome = run(
                few,
                "attack.happened[0]={metric: gossip.coverage, over: any, at_most: " + (mean - 0.002) + "}",
                "attack.resisted[0]={id: heard, metric: gossip.coverage, at_least: " + (mean - 0.001) + "}");

        long tookPlace = outcome.attacks().get(0).tookPlace().times();
        assertTrue(tookPlace > 0 && tookPlace < 4, "some rumours get less far than others");
        assertEquals(Outcome.VIOLATED, verdict(outcome, "defended/heard").outcome());
    }

    private static RunOutcome run(String... overrides) {
        return Runs.run(Runs.scenario(SILENCE, overrides));
    }
}
