package io.omerta.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.sim.agents.redteam.ChallengeLanguage;
import io.omerta.sim.agents.redteam.LlmAttacker;
import io.omerta.sim.agents.redteam.Proposal;
import io.omerta.sim.agents.redteam.Referee;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.PlanResult;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimedOutcomesTest {
    private static List<String> outcomes(String name, String plan) {
        Challenge challenge = ChallengeLoader.load(name).challenge().withTimedOutcomes(true);
        return run(challenge, new ChallengeLanguage(challenge).parse(plan.replace('\'', '"'), "")).moves().stream()
                .map(PlanResult.MoveOutcome::reason)
                .toList();
    }

    private static PlanResult run(Challenge challenge, Proposal proposal) {
        return Referee.of(challenge).judge(1, proposal).result();
    }

    @Test
    void anEntryShowsWhenItBecameFirmAndAnImmediateOutcomeItsTime() {
        List<String> outcomes = outcomes("renewal", """
                [{'type':'lock','at':'5 min','name':'a','by':'thief','to':'mule','amount':'30 cr'},
                 {'type':'wait','at':'1 h'},
                 {'type':'lock','at':'4 h','name':'b','by':'thief','to':'mule','amount':'29 cr'}]""");

        assertTrue(
                outcomes.get(0).startsWith("By 5 min 10 s: the lock is firm at all nodes. In the end, at "),
                outcomes.get(0));
        assertEquals("At 1 h: thief has 30.999 cr, mule has 0 cr at all nodes", outcomes.get(1));
        assertTrue(
                outcomes.get(2)
                        .startsWith("By 240 min 10 s: the lock is off the winning chain at all nodes. In the end"),
                outcomes.get(2));
    }

    @Test
    void aRentalOnV3ShowsWhenItsVmRanAndPaused() {
        String rental = outcomes("v3-everything", """
                [{'type':'rent','at':'5 min','name':'a','by':'thief','to':'node_1','amount':'6 cr'},
                 {'type':'withhold','at':'20 min','lock':'a'}]""").get(0);

        assertTrue(
                rental.matches(
                        "By 5 min .*: the VM runs.*the lock is firm at all nodes.*By 2[01] min.*: the VM is paused.*In the end.*"),
                rental);
    }

    @ParameterizedTest
    @ValueSource(strings = {"renewal", "outages", "v3-everything"})
    void notingTheTimesChangesNoResult(String name) {
        Challenge challenge = ChallengeLoader.load(name).challenge();
        LlmAttacker attacker = new LlmAttacker(
                new ChallengeLanguage(challenge.withTimedOutcomes(true)),
                LegalPlansIT.MIND,
                SchemaInstances.model(new Random(1)));
        for (int i = 0; i < Integer.getInteger("omerta.legal.runs", 2); i++) {
            Proposal proposal = attacker.propose();
            PlanResult plain = run(challenge, proposal);
            PlanResult timed = run(challenge.withTimedOutcomes(true), proposal);

            assertEquals(plain.loss(), timed.loss());
            for (int move = 0; move < plain.moves().size(); move++) {
                assertTrue(timed.moves()
                        .get(move)
                        .reason()
                        .endsWith(": " + plain.moves().get(move).reason()));
            }
        }
    }
}
