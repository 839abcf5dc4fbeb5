package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Verdict;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Small networks with ordinary hours get paid, and the verdicts describe how a run ends. */
class EndOfRunVerdictsIT {

    static RunOutcome run(String name, String... overrides) {
        return Runs.run(ScenarioLoader.load(
                Path.of("src/test/resources/io/omerta/scenarios/run/members", name + ".yaml"), List.of(overrides)));
    }

    private static Map<String, Double> held(RunOutcome run) {
        run.result().verdicts().forEach(verdict -> assertEquals(Outcome.HELD, verdict.outcome(), verdict::toString));
        return Runs.metrics(run);
    }

    private static void assertVerdict(RunOutcome run, String id, Outcome outcome, String words) {
        Verdict verdict = Runs.verdict(run, id);
        assertEquals(outcome, verdict.outcome(), verdict::toString);
        assertTrue(verdict.measured().contains(words), verdict::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"evening-member", "long-rental", "three-founder-laptops"})
    void membersWhoseHoursMissTheirAnchorsAreServedAndPaid(String name) {
        assertEquals(
                Set.of(100.0),
                held(run(name)).entrySet().stream()
                        .filter(metric -> metric.getKey().endsWith("books.confirmed"))
                        .map(Map.Entry::getValue)
                        .collect(Collectors.toSet()));
    }

    @Test
    void listedMembersTradeOnWhenTheFounderHasLeft() {
        assertEquals(100, held(run("founder-leaves", "duration=9 d")).get("books.confirmed"));
    }

    @Test
    void aRequiredPropertyMustBeJudgedInEveryReplication() {
        RunOutcome run = run(
                "founder-clock",
                "duration=7 h",
                "replications=6",
                "expect=[]",
                "faults=[{type: crash, at: 1 min, nodes: all}]",
                "swarm={omit: [faults]}",
                "workload.metered.required_properties=[books-converge]");
        assertVerdict(run, "books-converge", Outcome.INCONCLUSIVE, "");
        assertEquals(
                Set.of(true, false),
                run.data().findings().get("").stream()
                        .flatMap(found -> found.checks().stream())
                        .filter(check -> check.id().equals("books-converge"))
                        .map(check -> check.exercised())
                        .collect(Collectors.toSet()));
    }

    @ParameterizedTest
    @CsvSource({"split-for-good, 410", "split-covered, 570"})
    void aSplitEndsWithEqualLedgersAndOnePayeePaid(String name, double paid) {
        Map<String, Double> metrics = held(run(name));

        assertEquals(1, metrics.get("books.contested_slots"));
        assertEquals(0, metrics.get("books.differing"));
        assertEquals(80, metrics.get("books.unpaid"), 0.2); // the other payee trusted the consumer for 100 cr
        assertEquals(0, metrics.get("books.not_guaranteed"));
        assertEquals(0, metrics.get("books.not_firm"));
        assertEquals(100 * (1 - 80 / paid), metrics.get("books.firm"), 0.1);
        assertEquals(paid, metrics.get("money.paid"), 0.2);
    }
}
