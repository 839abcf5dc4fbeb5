package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.agents.search.WorstChoices;
import io.omerta.sim.record.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Attackers of the payments workload search for the worst times and amounts. */
class AttackSearchTest {
    /** Peers of whom two doze, with somebody who delays news for as long as is possible. */
    private static final String ATTACKED =
            """
            schema_version: 2
            name: attacked
            replications: 40
            network: {preset: omerta, nodes: 5, loss: off}
            workload:
              type: payments
              days: 7
              balance: 0 cr
              hourly_rate: 100 cr
              acquaintances: 4
              dealt: 100 cr
              allowance: 0 cr
              waits: true
              dozing: 0.4
              news: {within: 29 min, held_back: true}
              attack:
                accounts: [{name: rich, money: 100 cr}, {name: liar, dealt: 49 cr}]
                drawn: 7
                tries: 20
            expect:
              - {id: paid-by-everybody, metric: payments.unpaid, over: every, at_most: 0}
              - {id: served-once, metric: payments.overspent, over: every, at_most: 0}
            """;

    private static boolean isHarmed(String rules) {
        return Runs.run(Runs.scenario(ATTACKED, "workload.without=[" + rules + "]")).result().verdicts().stream()
                .anyMatch(verdict -> verdict.outcome() == Outcome.VIOLATED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"hour", "awake", "closings", "deadline", "late", "vouch", "weight"})
    void anAttackerWhoSearchesFindsOutThatARuleIsMissing(String rule) {
        assertTrue(isHarmed(rule), "nothing came of it in 40 seeds");
    }

    @Test
    void withAllRulesTheSameSearchesFindNothing() {
        assertEquals(false, isHarmed(""));
    }

    @Test
    void theSearchBeginsWithTheWrittenAttackMakesAllItsTriesAndKeepsTheWorst() {
        List<List<Integer>> tried = new ArrayList<>();

        List<Integer> worst = WorstChoices.of(List.of(1, 48, 48), 12, 7, choices -> {
            tried.add(choices);
            return choices.get(1);
        });

        assertEquals(List.of(0, 0, 0), tried.get(0));
        assertEquals(12, tried.stream().distinct().count());
        assertEquals(tried.stream().mapToInt(choices -> choices.get(1)).max().orElseThrow(), worst.get(1));
    }
}
