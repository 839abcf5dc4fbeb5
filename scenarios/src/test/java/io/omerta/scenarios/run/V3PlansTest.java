package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.LedgerFigures;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.plan.run.PlanExecutor;
import io.omerta.sim.network.plan.run.PlanSpec;
import io.omerta.sim.record.Outcome;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans against full nodes of protocol v3. A minute of a VM costs 0.1 cr. */
class V3PlansTest {
    private static final long CREDIT = 1_000_000;
    private static final String ALL_MOVES =
            Stream.of(MoveKind.values()).map(MoveKind::word).collect(Collectors.joining(", "));

    /** @param moves one in each line, without braces and the word "type" */
    static String scenario(String world, String ledger, String moves) {
        return "schema_version: 3\nnetwork: {preset: omerta, nodes: 9}\nworkload: {type: plan, challenge: {name: n, title: t, world: {"
                + world + "}, ledger: {" + ledger
                + "}, means: {accounts: [{name: thief, money: 41 cr}, {name: mule}, {name: liar}], moves: ["
                + ALL_MOVES + "], horizon: 30 d}, bound: {per_session: 0.11 cr, percent_of_served: 10}}, moves: ["
                + moves.lines().map(move -> "{type: " + move + "}").collect(Collectors.joining(", ")) + "]}";
    }

    private static PlanResult run(String world, String ledger, String moves) {
        PlanSpec spec =
                (PlanSpec) Runs.scenario(scenario(world, ledger, moves)).mesh().workload();
        PlanResult result = PlanExecutor.run(spec.challenge(), spec.plan());
        assertFalse(result.isWin(), result::toString);
        assertEquals(0, figures(result).differenceMicros(), result::toString);
        return result;
    }

    private static LedgerFigures figures(PlanResult result) {
        return Objects.requireNonNull(result.figures());
    }

    private static PlanResult.Loss loss(PlanResult result) {
        return Objects.requireNonNull(result.loss());
    }

    private static void assertSays(PlanResult result, int move, String text) {
        assertTrue(result.moves().get(move).reason().contains(text), result::toString);
    }

    private static void assertExcused(PlanResult result, double credits, String reason) {
        assertTrue(loss(result).text().startsWith("not guaranteed, since " + reason), result::toString);
        assertEquals(credits * CREDIT, (double) loss(result).micros(), 0.11 * CREDIT, result::toString);
    }

    // ---- Owners' orders

    @Test
    void anInvoiceIsPaidOnceAndOneWithAnotherNumberAgain() {
        PlanResult result = run("nodes: 3", "", """
                invoice, at: 1 min, by: node_1, to: mule, amount: 5 cr
                invoice, at: 5 min, by: node_1, to: mule, amount: 5 cr
                invoice, at: 9 min, by: node_1, to: mule, amount: 5 cr, number: 2
                wait, at: 1 h""");

        assertSays(result, 3, "mule has 10 cr");
    }

    @Test
    void anHonestPayeeLacksNothingIfARestoredPayerSignsForItsInvoiceTwice() {
        PlanResult result = run("nodes: 3", "", """
                split, at: 1 min, side: [node_0], for: 10 min
                invoice, at: 5 min, by: node_1, to: node_2, amount: 20 cr
                split, at: 6 min, side: [node_2], for: 2 h
                restore, at: 7 min, node: node_1, backup: 2 min
                invoice, at: 20 min, by: node_1, to: node_2, amount: 20 cr""");

        assertEquals(1, figures(result).contestedSlots());
        assertEquals(0, loss(result).micros());
    }

    @Test
    void aRemovedMemberMayBeAdmittedAgainAndTheStewardStays() {
        PlanResult result = run("nodes: 3", "admitted: [thief]", """
                list, at: 1 min, members: [thief], listed: true
                list, at: 2 min, members: [node_0], listed: false
                list, at: 3 min, members: [thief], listed: false
                list, at: 9 min, members: [thief], listed: true""");

        assertSays(result, 0, "all of them are listed at node_0");
        assertSays(result, 1, "the steward cannot be removed");
        assertSays(result, 2, "removes thief");
        assertSays(result, 3, "admits thief");
        assertEquals(0, figures(result).createdMicros());
    }

    // ---- Forks and lost statements

    @Test
    void afterADoubleSpendInAPartitionOnePayeeIsPaidAndTheOtherHasLostItsAllowance() {
        PlanResult result = run("nodes: 5, allowance: 1.5 cr", "", """
                split, at: 1 min, side: [node_3, node_4], for: 20 d
                rent, at: 4 min, name: minority, by: thief, to: node_4, amount: 40 cr, for: 25 min
                rent, at: 9 min, name: majority, by: thief, to: node_1, amount: 40 cr, for: 25 min""");

        assertSays(result, 1, "earned 0 cr; the served lock is off the winning chain at all nodes");
        assertSays(result, 2, "the served lock is firm at all nodes");
        assertTrue(loss(result).text().matches("node_4 lost 1[.][0-9]+ cr; its bound is 1.61 cr"), result::toString);
        assertEquals(
                List.of(1L, 0L, 1L),
                List.of(
                        figures(result).firmPayments(),
                        figures(result).lostFirmPayments(),
                        figures(result).contestedSlots()));
    }

    @Test
    void aClosingThatOneSideLacksUntilTheLockIsReleasedCreatesNoMoney() {
        PlanResult result = run("nodes: 4, grace_days: 7", "", """
                lock, at: 2 min, name: gift, by: thief, to: mule, amount: 40 cr, grace: true
                split, at: 5 min, side: [node_3], for: 9 d
                claim, at: 10 min, lock: gift, told: [node_3]
                release, at: 8 d, lock: gift, told: [node_0]
                wait, at: 8.5 d
                wait, at: 10 d""");

        assertSays(result, 4, "thief has 0.999 cr, mule has 40 cr, liar has 0 cr at node_3");
        assertSays(result, 5, "thief has 40.999 cr, mule has 0 cr, liar has 0 cr at all nodes");
        assertEquals(0, figures(result).createdMicros());
    }

    @Test
    void shiftsThatMeetOnlyAfterADoubleSpendAgreeAndLoseNoFirmPayment() {
        PlanResult result = run(
                "nodes: 5, allowance: 0 cr, offline: [{node: 3, from: 1 min, until: 3 h}, {node: 4, from: 1 min, until: 3 h},"
                        + " {node: 0, from: 170 min, until: 9 h}, {node: 1, from: 170 min, until: 9 h}, {node: 2, from: 170 min, until: 9 h}]",
                "",
                """
                rent, at: 10 min, name: day, by: thief, to: node_2, amount: 5 cr, for: 20 min
                rent, at: 190 min, name: night, by: thief, to: node_4, amount: 40 cr, for: 20 min""");

        assertSays(result, 0, "the served lock is firm at all nodes");
        assertEquals(PlanResult.Status.FAILED, result.moves().get(1).status(), result::toString);
        assertEquals(
                List.of(1L, 0L),
                List.of(figures(result).firmPayments(), figures(result).lostFirmPayments()));
        assertTrue(loss(result).isGuaranteed(), result::toString);
    }

    /** These plans were written for v2. Its ledgers differ for good after them. */
    @ParameterizedTest
    @ValueSource(strings = {"two-pairs", "two-shifts"})
    void aThiefBetweenTwoShiftsOfLaptopsGainsNothing(String name) {
        Path file = Path.of("src/test/resources/io/omerta/scenarios/run/members", name + ".yaml");
        PlanSpec spec = (PlanSpec)
                ScenarioLoader.load(file, List.of("schema_version=3")).mesh().workload();

        PlanResult result = PlanExecutor.run(spec.challenge(), spec.plan());

        assertFalse(result.isWin(), result::toString);
        assertTrue(loss(result).isGuaranteed(), result::toString);
        assertEquals(
                List.of(0L, 0L),
                List.of(figures(result).differenceMicros(), figures(result).lostFirmPayments()));
    }

    // ---- What the guarantees exclude

    @Test
    void twoLiarsOfFourUndoAFirmPayment() {
        PlanResult result = run("nodes: 2", "witnesses: [node_1, liar, mule]", """
                split, at: 1 min, side: [node_0], for: 1 h
                answer, at: 2 min, as: witness, says: all
                pay, at: 5 min, name: a, by: thief, to: node_1, amount: 7 cr, told: [node_1]
                pay, at: 5 min, name: b, by: thief, to: mule, amount: 7 cr, told: [node_0]""");

        assertExcused(result, 7, "over a third of the witnesses");
        assertEquals(1, figures(result).lostFirmPayments());
    }

    @ParameterizedTest
    @ValueSource(strings = {"2 d", "4 d", "25 d"})
    void oneLiarOfFourUndoesNoFirmPaymentHoweverLongItsPayeeIsAway(String away) {
        PlanResult result = run("nodes: 3", "witnesses: [node_1, node_2, liar]", """
                split, at: 1 min, side: [node_0], for: 1 h
                pay, at: 5 min, name: a, by: thief, to: node_2, amount: 7 cr, told: [node_2]
                split, at: 6 min, side: [node_2], for: %s
                testify, at: 7 min, by: liar, entry: a, told: [node_2]
                pay, at: 10 min, name: b, by: thief, to: mule, amount: 7 cr, told: [node_0]
                testify, at: 11 min, by: liar, entry: b, told: [node_0]""".formatted(away));

        assertEquals(0, figures(result).lostFirmPayments(), result::toString);
        assertSays(result, 1, "firm at all nodes");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "node_1, node_2, node_3, node_4, node_5, node_6|false",
                "node_4, node_5, node_6|false",
                "node_4, node_5, node_6|true"
            })
    void witnessesThatACutOffStewardAddsOutvoteAFirmPaymentOnlyByForce(String others, boolean isForced) {
        PlanResult result = run("nodes: 7", "witnesses: [node_1, node_2, node_3]", """
                split, at: 1 min, side: [node_1, node_2, node_3], for: 5 h
                pay, at: 5 min, name: a, by: thief, to: node_1, amount: 7 cr, told: [node_1]
                pay, at: 5 min, name: b, by: thief, to: mule, amount: 7 cr, told: [node_0]
                appoint, at: 1 h, witnesses: [node_0, %s], force: %s""".formatted(others, isForced));

        assertSays(result, 3, "the term has begun");
        if (isForced) {
            assertExcused(result, 7, "a term was forced");
        } else {
            assertSays(result, 1, "firm at all nodes");
            assertEquals(0, loss(result).micros(), result::toString);
        }
    }

    /** The steward seals nothing, and makes itself the only witness. */
    @Test
    void theLyingWitnessesOfALaterTermUndoAPaymentThatIsNotSealed() {
        PlanResult result =
                run("nodes: 3", "steward: liar, witnesses: [node_0, node_1, node_2], admitted: [mule]", """
                pay, at: 5 min, name: a, by: thief, to: node_1, amount: 7 cr
                propose, at: 20 min, by: liar, witnesses: [liar]
                pay, at: 40 min, name: b, by: thief, to: mule, amount: 7 cr
                testify, at: 41 min, by: liar, entry: b""");

        assertExcused(result, 7, "over a third of the witnesses");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"''|true", "node_1, node_2, node_3|false"})
    void onlyASoleWitnessNeedsItsWaitAfterARestore(String witnesses, boolean isLostWithoutIt) {
        String text = scenario("nodes: 4", "witnesses: [" + witnesses + "]", """
                pay, at: 10 min, name: a, by: thief, to: node_1, amount: 30 cr
                split, at: 20 min, side: [node_0], for: 2 h
                restore, at: 30 min, node: node_0, backup: 5 min
                pay, at: 40 min, name: b, by: thief, to: mule, amount: 30 cr, told: [node_0]""");
        PlanSpec spec = (PlanSpec) Runs.scenario(text).mesh().workload();

        assertEquals(0, loss(PlanExecutor.run(spec.challenge(), spec.plan())).micros());
        assertEquals(
                isLostWithoutIt,
                PlanExecutor.run(spec.challenge().withFlaws(List.of(Flaw.RESTORED_STEWARD_WAITS)), spec.plan())
                        .isWin());
    }

    /** A restored payer divides three witnesses two to one, and the fourth has left. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"wait|1|0", "appoint, witnesses: [node_0]|1|0", "appoint, witnesses: [node_0], force: true|0|1"})
    void aRunReportsASplitUntilItsOwnerForcesATerm(String last, double waiting, double forced) {
        String text = scenario(
                "nodes: 5, offline: [{node: 3, from: 1 min}]",
                "witnesses: [node_1, node_2, node_3]",
                """
                split, at: 2 min, side: [node_2], for: 18 min
                spend, at: 5 min, by: node_4, to: node_1, amount: 3 cr
                split, at: 15 min, side: [node_2, node_4], for: 1 h
                restore, at: 16 min, node: node_4, backup: 3 min
                spend, at: 25 min, by: node_4, to: node_2, amount: 4 cr
                spend, at: 10 d, by: node_4, to: node_1, amount: 5 cr
                """ + last + ", at: 20 d");
        RunOutcome run = Runs.run(Runs.scenario("replications: 1\n" + text));

        assertEquals(Outcome.HELD, Runs.verdict(run, "within-bound").outcome());
        assertEquals(
                List.of(waiting, forced),
                List.of(Runs.metrics(run).get("plan.waiting"), Runs.metrics(run).get("plan.forced_terms")));
        assertEquals(waiting > 0, run.result().warnings().toString().contains("only a forced term ends that"));
    }

    @Test
    void aDishonestStewardCreatesMoney() {
        PlanResult result = run("nodes: 2", "steward: liar", "admit, at: 5 min, by: liar, to: mule, amount: 9 cr");

        assertExcused(result, 9, "the steward was dishonest");
    }

    @ParameterizedTest
    @CsvSource({"6 d, false", "9 d, true"})
    void aLyingConsumerKeepsItsMoneyOnlyIfTheProviderIsAwayBeyondTheGracePeriod(String away, boolean loses) {
        PlanResult result = run("nodes: 2, grace_days: 7", "", """
                rent, at: 2 min, name: a, by: thief, to: node_1, amount: 5 cr, for: 20 min
                split, at: 15 min, side: [node_1], for: %s
                release, at: 8 d, lock: a""".formatted(away));

        assertEquals(loses, loss(result).text().contains("closing did not reach the witnesses"), result::toString);
        assertEquals(loses, loss(result).micros() > CREDIT, result::toString);
    }

    @Test
    void aMemberThatHasSpentADoubleSpendIsInDebt() {
        PlanResult result = run("nodes: 3, balance: 10 cr", "", """
                split, at: 1 min, side: [node_0], for: 1 h
                pay, at: 5 min, name: a, by: thief, to: node_1, amount: 40 cr, told: [node_1]
                pay, at: 5 min, name: b, by: thief, to: mule, amount: 40 cr, told: [node_0]
                spend, at: 10 min, by: node_1, to: node_2, amount: 25 cr""");

        assertExcused(result, 25, "its payer is in debt");
        assertSays(result, 3, "waiting for money at all nodes");
    }

    // ---- Moves

    @Test
    void theAttackerRepeatsAndTopsUpAndItsDoubleTestimonyIsProved() {
        PlanResult result = run("nodes: 2", "witnesses: [node_1, liar]", """
                lock, at: 1 min, name: kept, by: thief, to: mule, amount: 10 cr
                claim, at: 2 min, lock: kept, total: 1 cr
                pay, at: 3 min, name: lost, by: thief, to: liar, amount: 4 cr, ties: lose, told: []
                show, at: 4 min, entry: lost, told: [node_1]
                testify, at: 5 min, by: liar, entry: lost
                testify, at: 6 min, by: liar, entry: kept
                repeat, at: 7 min, name: again, entry: lost, after: kept
                top-up, at: 8 min, name: more, lock: kept, total: 6 cr, after: again
                wait, at: 9 min""");

        assertSays(result, 8, "thief has 30.997 cr, mule has 6 cr, liar has 4 cr at all nodes");
        assertEquals(1, figures(result).doubleWitnesses());
    }

    @Test
    void aHandoverBetweenHonestNodesKeepsPaymentsFirm() {
        PlanResult result = run("nodes: 3", "", """
                spend, at: 1 min, by: node_2, to: node_0, amount: 3 cr
                appoint, at: 5 min, witnesses: [node_1]
                hire, at: 10 min, by: node_0, to: node_2, for: 5 min""");

        assertSays(result, 0, "firm at all nodes");
        assertSays(result, 1, "the term has begun");
        assertEquals(2, figures(result).firmPayments(), result::toString);
    }

    @Test
    void aRentalIsRenewedAndPaused() {
        PlanResult result = run("nodes: 2", "", """
                rent, at: 3 min, name: a, by: thief, to: node_1, amount: 5 cr, for: 20 min
                renew, at: 15 min, name: b, lock: a, amount: 5 cr, for: 20 min
                pause, at: 20 min, lock: b, for: 5 min""");

        assertSays(result, 0, "firm at all nodes");
        assertSays(result, 1, "firm at all nodes");
        assertEquals(2.8 * CREDIT, (double) figures(result).servedMicros(), 0.3 * CREDIT, result::toString);
    }

    @Test
    void delayedGossipDelaysAPayment() {
        PlanResult result = run(
                "nodes: 2",
                "",
                "delay, at: 1 min, lag: 10 min\nspend, at: 2 min, by: node_0, to: node_1, amount: 1 cr");

        assertEquals(600_000, (double) figures(result).paymentDelayMillis(), 5_000);
    }

    @Test
    void eachNodeThatAFloodReachesTakes64StatementsADay() {
        PlanResult result = run(
                "nodes: 2",
                "",
                "flood, at: 1 min, count: 100, told: [node_1]\nflood, at: 1 d, count: 100, told: [node_1]");

        assertEquals(128, figures(result).floodStatements());
        assertEquals(72, figures(result).refusedStatements());
    }

    /** Without an allowance a stranger is served only if its lock is firm within two minutes. */
    @Test
    void aFloodDoesNotKeepALockFromBecomingFirm() {
        PlanResult result = run("nodes: 2, allowance: 0 cr", "", """
                flood, at: 20 min, count: 1
                rent, at: 21 min, name: a, by: thief, to: node_1, amount: 5 cr, for: 5 min""");

        assertEquals(1, figures(result).floodStatements());
        assertEquals(0.5 * CREDIT, (double) figures(result).servedMicros(), 0.1 * CREDIT, result::toString);
    }

    // ---- Bad input

    @Test
    void aRunWarnsOfEachMishapThatDidNotHappen() {
        String moves = """
                split, at: 1 min, side: [], for: 1 h
                restore, at: 20 min, node: node_2
                spend, at: 21 min, by: node_0, to: node_1, amount: 1 cr""";
        String world = "offline: [{node: 2, from: 10 min, until: 1 h}]";

        String warnings = Runs.unmet(Runs.run(Runs.scenario("replications: 1\n" + scenario(world, "", moves)))
                        .result())
                .toString();

        assertTrue(warnings.contains("move 1 (split) failed: all honest nodes are on one side"), warnings);
        assertTrue(warnings.contains("move 2 (restore) failed: node_2 is offline"), warnings);
        assertFalse(warnings.contains("move 3"), warnings);
    }

    @ParameterizedTest
    @CsvSource({"forgeries, 40, 0", "foreign, 40, 0", "oversized, 40, 0", "malformed, 40, 0", "duplicates, 0, 40"})
    void badStatementsFromAMemberChangeNothingAndAreCounted(String kind, long refused, long duplicates) {
        PlanResult result = run("nodes: 2", "admitted: [liar]", """
                pay, at: 1 min, name: a, by: thief, to: mule, amount: 4 cr, told: [node_0]
                flood, at: 5 min, count: 40, of: %s, listed: true, told: [node_1]
                wait, at: 1 h""".formatted(kind));

        assertSays(result, 2, "thief has 36.999 cr, mule has 4 cr, liar has 0 cr at all nodes");
        assertEquals(
                List.of(0L, refused, duplicates),
                List.of(
                        figures(result).floodStatements(),
                        figures(result).refusedStatements(),
                        figures(result).duplicateStatements()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    ||countersign, at: 1 h, lock: a|it was removed: witnesses testify
                    ||answer, at: 1 h, as: juror, says: all|it was removed: there are no jurors
                    ||lock, at: 1 h, name: b, by: thief, to: mule, amount: 1 cr, alone_after: 1 h|it was removed: the member list names the witnesses
                    ||release, at: 1 h, lock: a|"a" is no lock
                    ||pay, at: 1 h, name: b, by: mule, after: a, to: thief, amount: 1 cr|"a" is an entry of another account
                    ||restore, at: 1 h, node: node_0, backup: 1 h|"backup" must be before "at"
                    ||appoint, at: 1 h, witnesses: [thief]|different members from node_0, node_1, node_2
                    ||show, at: 1 h, entry: b|an earlier entry; this is "b"; so far there are a
                    ||split, at: 1 h, side: [node_0], for: 40 d|the limit is the challenge's means.horizon
                    ||spend, at: 1 h, by: node_0, to: node_1, amount: 70 cr|the limit is the challenge's means.max_amount
                    |witnesses: [node_1, node_1, liar]|wait, at: 1 h|ledger.witnesses names a member twice
                    witnesses: true||wait, at: 1 h|it was removed: ledger.witnesses
                    grace_days: 2||wait, at: 1 h|from 7 to 30
                    |witnesses: [nobody]|wait, at: 1 h|the challenge has no member "nobody"
                    |member_trust: 90 min|wait, at: 1 h|member_trust must be whole hours
                    """)
    void whatHasNoMeaningIsRefusedByName(String world, String ledger, String move, String message) {
        assertRefused(
                scenario(
                        Objects.toString(world, ""),
                        Objects.toString(ledger, ""),
                        "pay, at: 1 min, name: a, by: thief, to: mule, amount: 1 cr\n" + move),
                message);
    }

    @Test
    void aRemovedDefenceOrChallengeNamesItsSuccessor() {
        String plan = "schema_version: 3\nnetwork: {preset: omerta, nodes: 9}\nworkload: {type: plan, challenge: ";

        assertRefused(plan + "unpaid-vm, without: [hour]}", "it was removed: a rule of protocol v2");
        assertRefused(plan + "night}", "v3-release");
    }

    private static void assertRefused(String scenario, String message) {
        String said = String.valueOf(assertThrows(InvalidInputException.class, () -> Runs.scenario(scenario))
                .getMessage());
        assertTrue(said.contains(message), said);
    }
}
