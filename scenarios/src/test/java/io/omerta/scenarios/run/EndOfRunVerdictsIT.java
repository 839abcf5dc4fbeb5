package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.sim.record.Highlights;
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
    private static final String NO_LIST = "workload.metered.listed={fraction: 0}";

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
    void twoMembersCutOffBeyondTheGracePeriodEndWithTheOthersLedger() {
        assertEquals(0, held(run("two-cut-off")).get("books.differing"));
    }

    @Test
    void listedMembersTradeOnWhenTheFounderHasLeft() {
        assertEquals(100, held(run("founder-leaves", "duration=9 d")).get("books.confirmed"));
    }

    @Test
    void checksOfTheFirstDayDoNotMakeAPropertyHold() {
        RunOutcome run =
                run("founder-leaves", "duration=2 d", NO_LIST, "workload.metered.required_properties+=bounded-losses");

        assertVerdict(run, "books-converge", Outcome.INCONCLUSIVE, "node_1 has no trusted or listed neighbour");
        assertVerdict(run, "bounded-losses", Outcome.INCONCLUSIVE, "1 unconfirmed payment was not judged");
    }

    @Test
    void aPropertyThatIsNotRequiredAndCannotJudgeTheEndIsOmittedWithAWarning() {
        RunOutcome run = run("founder-leaves", "duration=2 d", NO_LIST, "workload.metered.required_properties=[]");

        assertTrue(run.result().verdicts().stream()
                .noneMatch(verdict -> verdict.id().matches("books-converge|bounded-losses")));
        assertTrue(run.result().warnings().toString().contains("bounded-losses has no verdict"));
    }

    @Test
    void aRequiredPropertyMustBeJudgedInEveryReplication() {
        String[] someWithWrongClocks = {
            "duration=7 h", "workload.sessions=0", "replications=6", "swarm={omit: [faults]}"
        };
        RunOutcome run = run("founder-clock", someWithWrongClocks);

        assertEquals(0, Runs.metrics(run).get("books.lost"), "some replication is judged");
        assertVerdict(run, "books-converge", Outcome.INCONCLUSIVE, "the clock of node_0");
    }

    @Test
    void balancesFromAJuryConfirmPaymentsWhoseLocksAreForgotten() {
        Map<String, Double> metrics = held(run("three-week-holiday"));

        assertEquals(0, metrics.get("books.unpaid"));
        assertEquals(100, metrics.get("books.confirmed"));
    }

    @Test
    void aSplitIsReportedWithItsAmountAndTheAccountsLeftOut() {
        RunOutcome run = run("split-for-good", "duration=4 d");

        assertTrue(Runs.verdict(run, "books-converge").measured().contains("disputed"));
        assertVerdict(run, "bounded-losses", Outcome.HELD, "not guaranteed: ");
        assertEquals(80, Runs.metrics(run).get("books.not_guaranteed"), 0.2);
        assertTrue(run.result().warnings().toString().contains("spent twice in a partition"));
        assertEquals(
                Set.of("", "the account cannot spend so much; some of its income is disputed"),
                Set.copyOf(SessionReasonsTest.reasons(run)));
        assertTrue(run.result()
                .highlights()
                .stretches()
                .contains(new Highlights.Stretch("double spend", 9 * 3_600, 9 * 3_600)));
    }

    @ParameterizedTest
    @CsvSource({"split-for-good, 410", "split-covered, 570"})
    void onVersion3ASplitEndsWithEqualLedgersAndOnePayeePaid(String name, double paid) {
        Map<String, Double> metrics = held(run(name, "schema_version=3"));

        assertEquals(1, metrics.get("books.contested_slots"));
        assertEquals(0, metrics.get("books.differing"));
        assertEquals(80, metrics.get("books.unpaid"), 0.2); // the other payee trusted the consumer for 100 cr
        assertEquals(0, metrics.get("books.not_guaranteed"));
        assertEquals(0, metrics.get("books.not_firm"));
        assertEquals(100 * (1 - 80 / paid), metrics.get("books.firm"), 0.1);
        assertEquals(paid, metrics.get("money.paid"), 0.2);
    }

    @Test
    void coveringTheVictimsOfASplitConfirmsAllHonestEarningsAndCreatesNoMoney() {
        Map<String, Double> metrics = Runs.metrics(run("split-covered", "workload.metered.founders=all"));

        assertEquals(100, metrics.get("books.confirmed"));
        assertEquals(0, metrics.get("books.excess"));
    }

    @Test
    void aSlowClockThatTakesOthersOfflineIsNamed() {
        assertVerdict(
                run("founder-clock", "duration=4 h", "faults[0].offset=-5 min"),
                "bounded-losses",
                Outcome.INCONCLUSIVE,
                "the clock of node_0 is 300 s slow");
    }

    @Test
    void aWrongClockIsNamed() {
        RunOutcome run = run("founder-clock", "duration=4 h");

        assertVerdict(run, "books-converge", Outcome.INCONCLUSIVE, "the clock of node_0 is 90 s fast");
        assertEquals(Set.of("the clock of node_0 is 90 s fast"), Set.copyOf(SessionReasonsTest.reasons(run)));
    }
}
