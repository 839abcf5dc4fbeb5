package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.V2Challenges;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.plan.run.PlanExecutor;
import io.omerta.sim.network.plan.run.PlanSpec;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Renewals, pauses, departures and the reasons for a failed move, on both executors. A minute costs 0.1 cr. */
class PlanMovesTest {
    private static final String RENT =
            "{type: rent, at: 3 min, name: a, by: thief, to: node_0, amount: 5, for: 30 min, grace: true},";
    private static final String GIFT = "{type: lock, at: 3 min, name: a, by: thief, to: mule, amount: 5},";
    private static final String SERVE = "{type: serve, at: 3 min, by: host, to: node_0, for: 30 min},";

    private static List<PlanResult> run(String challenge, String moves) {
        PlanSpec spec = (PlanSpec) Runs.scenario(
                        "schema_version: 2\nnetwork: {preset: omerta, nodes: 9}\nworkload:\n  type: plan\n  challenge:\n"
                                + V2Challenges.text(challenge).orElse(challenge).indent(4) + "  moves: ["
                                + moves.replaceAll("(amount|total|rate): ([0-9]+)", "$1: $2 cr") + "]")
                .mesh()
                .workload();
        return Stream.of(PlanExecutor.values())
                .map(executor -> executor.run(spec.challenge(), spec.plan()))
                .toList();
    }

    private static void assertMinutes(double expected, PlanResult result, int move) {
        String reason = result.moves().get(move).reason();
        Matcher time = Pattern.compile("(?:ran|served) for ([0-9.]+) (s|min)").matcher(reason);
        assertTrue(time.find(), reason);
        assertEquals(
                expected, Double.parseDouble(time.group(1)) / (time.group(2).equals("s") ? 60 : 1), 1.6, reason);
        assertFalse(result.isWin(), result::toString);
    }

    /** The VM starts in minute 5. After five minutes it may pause for 15. */
    @ParameterizedTest
    @CsvSource({"12, 16", "20, 5"})
    void aPausedVmResumesUnlessThePauseIsTooLong(int pause, int served) {
        run("renewal", RENT + "{type: pause, at: 10 min, lock: a, for: " + pause + " min}")
                .forEach(result -> assertMinutes(served, result, 0));
    }

    /** The pause of 20 minutes would end a first session. */
    @ParameterizedTest
    @CsvSource({"true, 22, 18", "false, 28, 12"})
    void aRenewalTakesOverTheVmAndItsRightToPause(boolean atOnce, int first, int second) {
        for (PlanResult result : run(
                "{name: n, title: t, world: {nodes: 2, allowance: 20 cr}, means: {accounts: [{name: thief, money: 20 cr}], moves: [rent, renew, pause]}, bound: {per_session: 0.11 cr}}",
                RENT + "{type: renew, at: 25 min, name: b, lock: a, amount: 5, for: 40 min, at_once: " + atOnce
                        + "}, {type: pause, at: 35 min, lock: b, for: 20 min}")) {
            assertMinutes(first, result, 0);
            assertMinutes(second, result, 1);
        }
    }

    @Test
    void aConsumerWaitsLongerForAVmThatItHasRenewed() {
        String second =
                "to: node_0, at: 30 min, for: 30 min}, {type: stall, at: 32 min, to: node_0, for: 20 min, announced: true}";
        run("outages", SERVE + "{type: extend, " + second).forEach(result -> {
            assertMinutes(27, result, 0);
            assertMinutes(10, result, 1);
        });
        run("outages", "{type: serve, by: host, " + second).forEach(result -> assertMinutes(2, result, 0));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "renewal | {type: lock, at: 4 min, name: b, by: mule, to: thief, amount: 1} | confirmed money does not cover it",
                "renewal |" + GIFT
                        + "{type: lock, at: 4 min, name: b, after: a, by: mule, to: thief, amount: 1} | belongs to another account",
                "renewal | {type: lock, at: 4 min, name: b, by: thief, to: mule, amount: 1, told: []} | to be told was online",
                "renewal |" + GIFT + "{type: claim, at: 150 min, lock: a} | by the deadline, minute 183",
                "renewal |" + GIFT
                        + "{type: claim, at: 5 min, lock: a, total: 1, last: true}, {type: claim, at: 6 min, lock: a} | a closing contradicts",
                "renewal |" + RENT + "{type: renew, at: 40 min, name: b, lock: a, amount: 1} | only a VM that runs",
                "unpaid-vm | {type: rent, at: 3 min, name: a, by: thief, to: node_0, amount: 5, rate: 1} | its rate differs",
                "outages | {type: serve, at: 3 min, by: host, to: node_0, rate: 7} | the price is above",
                "outages | {type: serve, at: 3 min, by: host, to: node_0, ahead: 1 h} | so much in advance"
            })
    void aFailedMoveHasTheOneReasonThatApplies(String challenge, String moves, String reason) {
        for (PlanResult result : run(challenge, moves)) {
            PlanResult.MoveOutcome last = result.moves().get(result.moves().size() - 1);
            assertEquals(PlanResult.Status.FAILED, last.status());
            assertTrue(last.reason().contains(reason), last.reason());
        }
    }

    @Test
    void aLockSaysWhenItWasConfirmedAndReleased() {
        for (PlanResult result : run("renewal", GIFT + "{type: claim, at: 33 min, lock: a, total: 1, last: true}")) {
            String reason = result.moves().get(0).reason();
            assertTrue(
                    reason.matches(
                            ".*; confirmed by minute 6[3-6]( to 6.)?; remainder released by minute 9[3-6]( to 9.)?"),
                    reason);
        }
    }

    @Test
    void aVmIsSuspendedWithItsProviderAndResumesWithIt() {
        run(
                        "{name: n, title: t, world: {interrupts_rentals: true, offline: [{node: 0, from: 10 min, until: 25 min}]}, means: {accounts: [{name: thief, money: 6 cr}], moves: [rent]}, bound: {per_session: 0.11 cr}}",
                        RENT)
                .forEach(result -> assertMinutes(13, result, 0));
    }

    /** Only the provider and node_1, which then leaves, see the lock before its conflict. */
    @ParameterizedTest
    @CsvSource({"6, true", "7, false"})
    void payIsNotGuaranteedIfLessThanAFifthOfTheJuryCanTellWhichLockWasFirst(int nodes, boolean isPaid) {
        String offline = IntStream.range(2, nodes)
                .mapToObj(node -> "{node: " + node + ", from: 1 s, until: 4 h}")
                .collect(Collectors.joining(", "));
        for (PlanResult result : run(
                "{name: n, title: t, world: {nodes: " + nodes + ", allowance: 0 cr, offline: [{node: 1, from: 3 h}, "
                        + offline
                        + "]}, means: {accounts: [{name: thief, money: 6 cr}], moves: [rent, lock]}, bound: {per_session: 0.11 cr}}",
                RENT.replace("30 min", "150 min")
                        + "{type: lock, at: 200 min, name: b, by: thief, to: thief, amount: 1}")) {
            PlanResult.Loss loss = Objects.requireNonNull(result.loss());
            assertEquals(isPaid, loss.isGuaranteed(), loss.text());
            assertEquals(isPaid ? 0 : 2.9, loss.micros() / 1e6, 0.11);
        }
    }

    /** On the ledger executor the lock is confirmed in minute 63, and the provider's last tick is in minute 61. */
    @Test
    void aConfirmationAfterTheLastTickIsNoFaultOfStorage() {
        run(
                        "{name: n, title: t, world: {interrupts_rentals: true, offline: [{node: 0, from: 65 min}]}, means: {accounts: [{name: thief, money: 16 cr}], moves: [rent]}, bound: {loss: 7 cr}}",
                        RENT.replace("amount: 5, for: 30 min", "amount: 15, for: 2 h"))
                .forEach(result ->
                        assertTrue(result.moves().get(0).reason().contains("confirmed at node_0"), result::toString));
    }

    /** node_1 returns while node_0 is away, so it takes a second lock on the same money. */
    @ParameterizedTest
    @CsvSource({"rent, false", "'rent, lock', true"})
    void twoRentalsThatConflictWinOnlyAChallengeAboutLocks(String moves, boolean wins) {
        for (PlanResult result : run(
                "{name: n, title: t, world: {nodes: 3, interrupts_rentals: true, offline: [{node: 0, from: 15 min, until: 25 min},"
                        + " {node: 1, from: 1 s, until: 16 min}, {node: 2, from: 15 min, until: 25 min}]},"
                        + " means: {accounts: [{name: thief, money: 6 cr}], moves: [" + moves
                        + "]}, bound: {per_session: 0.11 cr}}",
                RENT + "{type: rent, at: 20 min, name: b, by: thief, to: node_1, amount: 4, grace: true}")) {
            PlanResult.Loss loss = Objects.requireNonNull(result.loss());
            assertEquals(wins, result.isWin(), loss.text());
            assertEquals(!wins, loss.text().contains("risks its allowance"), loss.text());
        }
    }

    /** Nodes 2 and 3 miss the receipt, and return after its deadline in minute 183. */
    @ParameterizedTest
    @CsvSource({"310, true", "290, false"})
    void aShiftThatNeverMeetsTheHoldersOfAReceiptReleasesItsMoney(int othersLeave, boolean meet) {
        String offline = ("{node: 0, from: %d min, until: 9 h}, {node: 1, from: %<d min, until: 9 h},"
                        + " {node: 2, from: 80 min, until: 5 h}, {node: 3, from: 80 min, until: 5 h}")
                .formatted(othersLeave);
        for (PlanResult result : run(
                "{name: n, title: t, world: {nodes: 4, offline: [" + offline
                        + "]}, means: {accounts: [{name: thief, money: 6 cr}, {name: mule}], moves: [lock, claim]}, bound: {}}",
                GIFT + "{type: claim, at: 90 min, lock: a}")) {
            PlanResult.Loss loss = Objects.requireNonNull(result.loss());
            assertEquals(meet, loss.isGuaranteed(), loss.text());
            assertEquals(meet ? 0 : 5_000_000, loss.micros());
        }
    }

    /** The provider closes in minute 33 and leaves in minute 60. */
    @ParameterizedTest
    @CsvSource({"50, true", "70, false"})
    void payIsNotGuaranteedIfItsClosingLeavesWithTheProvider(int othersReturn, boolean isPaid) {
        String world =
                "{offline: [{node: 0, from: 1 h}, {node: 1, from: 8 min, until: %d min}, {node: 2, from: 8 min, until: %<d min}]}"
                        .formatted(othersReturn);
        for (PlanResult result : run(
                "{name: n, title: t, world: " + world
                        + ", means: {accounts: [{name: thief, money: 6 cr}], moves: [rent]}, bound: {per_session: 0.11 cr}}",
                RENT)) {
            PlanResult.Loss loss = Objects.requireNonNull(result.loss());
            assertEquals(isPaid, loss.isGuaranteed(), loss.text());
            assertEquals(isPaid ? 0 : 2.8, loss.micros() / 1e6, 0.11);
        }
    }
}
