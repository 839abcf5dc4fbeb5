package io.omerta.protocol.v3.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.omerta.protocol.v3.ledger.LedgerTerms;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A few histories; {@code omerta fuzz} runs more. */
class FuzzTest {
    private static final int HISTORIES = 24;

    @Test
    void everyClaimHoldsAndItsHardCasesOccur() {
        Map<Count, Long> counts = new EnumMap<>(Count.class);
        for (long seed = 0; seed < HISTORIES; seed++) {
            Fuzzer.Result result = Fuzzer.run(seed, List.of());
            assertNull(result.violation(), "omerta fuzz --histories 1 --events --seed " + seed);
            result.counts().forEach((what, number) -> counts.merge(what, number, Long::sum));
        }
        for (Count what : List.of(
                Count.RESTORES,
                Count.CONTESTED_SLOTS,
                Count.FIRM_PAYMENTS,
                Count.DOUBLE_SPENDS,
                Count.LIMITS_REACHED,
                Count.TERMS,
                Count.CHANGES_OF_STEWARD,
                Count.REPEATED_PAYMENT_IDS,
                Count.RENTALS_LOST)) {
            assertTrue(counts.getOrDefault(what, 0L) >= HISTORIES / 2, "too few " + what + ": " + counts);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {15, 31, 47, 63, 79, 95, 111})
    void eachAmbushFails(long seed) {
        assertNull(Fuzzer.run(seed, List.of()).violation());
    }

    @Test
    void testimonyOfAnAbandonedTermDoesNotSplitTheWitnessesOfAForcedOne() {
        Fuzzer.Result result = Fuzzer.run(7_200_006, List.of());

        assertNull(result.violation());
        assertEquals(1, result.counts().get(Count.OWNERS_HAD_TO_AGREE));
    }

    @ParameterizedTest
    @ValueSource(longs = {7_501_652, 7_804_772})
    void aRestoredStewardWhoseOnlyMemberWasExpelledGoesOnByForce(long seed) {
        assertNull(Fuzzer.run(seed, List.of()).violation());
    }

    @Test
    void aSeedAlwaysDrawsTheSameHistory() {
        assertEquals(Fuzzer.run(2, List.of()), Fuzzer.run(2, List.of()));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2, 3, 15})
    void allItsMovesGiveTheSameHistory(long seed) {
        Fuzzer.Result whole = Fuzzer.run(seed, List.of());

        assertEquals(whole, Fuzzer.run(seed, List.of(), whole.moves(), Spectator.NONE));
    }

    /** Otherwise the minimiser could turn a true violation into a false one. */
    @Test
    void everyClaimHoldsWhenMovesAreLeftOut() {
        for (long seed = 0; seed < Long.getLong("omerta.fuzz.reduced", 8); seed++) {
            Draws draws = new Club(~seed, LedgerTerms.STANDARD).draws;
            int oneIn = 2 + draws.below(4);
            List<Script.Move> all = Fuzzer.run(seed, List.of()).moves();
            List<Script.Move> some =
                    all.stream().filter(move -> !draws.oneIn(oneIn)).toList();

            Fuzzer.Result reduced = Fuzzer.run(seed, List.of(), some, Spectator.NONE);

            assertNull(reduced.violation(), "seed " + seed + " with the moves " + some);
            assertTrue(some.containsAll(reduced.moves()), "seed " + seed);
        }
    }

    /** Each search begins at a seed that has failed before, which only saves time. */
    @ParameterizedTest
    @CsvSource({
        "REPEAT, 4, PLAIN_SUMS",
        "TOP_UP, 24, PLAIN_SUMS",
        "PAY_ONCE, 0, PLAIN_SUMS",
        "TESTIMONY, 1, FIRM_PAYMENTS_STAY",
        "TWO_THIRDS, 5, FIRM_PAYMENTS_STAY",
        "TESTIFY_ONCE, 5, FIRM_PAYMENTS_STAY",
        "RELEASE_WHEN_DUE, 5, TIMELY_CLOSINGS_PAY",
        "RESTORED_STEWARD_WAITS, 63, FIRM_PAYMENTS_STAY",
        "LASTING_TESTIMONY, 111, FIRM_PAYMENTS_STAY",
        "SEAL, 1, SEALED_PAYMENTS_STAY",
        "PINNED_HEADS, 1, MONEY_CONSERVED",
        "ALLOWANCE, 1, BOUNDED_LOSSES",
        "SIGN_OFF, 7, FIRM_PAYMENTS_STAY",
        "SEAL_ONLY_DECIDED, 47, FIRM_PAYMENTS_STAY",
        "OLD_QUORUM_RANKS, 15, FIRM_PAYMENTS_STAY",
        "WITNESSED_ADMISSIONS, 7, FIRM_PAYMENTS_STAY",
        "VOTE_NAMES_TERM, 31, FIRM_PAYMENTS_STAY",
        "CARRY_OVER, 31, FIRM_PAYMENTS_STAY",
        "PRESENT_QUORUM, 3, FIRM_PAYMENTS_STAY",
        "FOLLOW, 7, MONEY_CONSERVED",
        "SIGN_OFF_WAITS, 15, FIRM_PAYMENTS_STAY",
        "FORCED_FIRST, 79, ORDERS_HOLD",
        "REMOVAL_WINS, 95, ORDERS_HOLD"
    })
    void eachControlBreaksItsClaim(Control control, long firstSeed, Claim claim) {
        for (long seed = firstSeed; seed < firstSeed + 400; seed += 4) {
            Violation violation = Fuzzer.run(seed, List.of(control)).violation();
            if (violation != null && violation.claim() == claim) {

                return;
            }
        }
        fail("100 histories without " + control + " never broke " + claim);
    }
}
