package io.omerta.protocol.v3.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A few histories; {@code omerta fuzz} runs more. */
class FuzzTest {
    private static final int HISTORIES = 12;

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
                Count.RENTALS_LOST)) {
            assertTrue(counts.getOrDefault(what, 0L) >= HISTORIES, "too few " + what + ": " + counts);
        }
    }

    @Test
    void aSeedAlwaysDrawsTheSameHistory() {
        assertEquals(Fuzzer.run(2, List.of()), Fuzzer.run(2, List.of()));
    }

    @ParameterizedTest
    @ValueSource(longs = {20_270_506_774L, 20_270_506_828L})
    void aHandoverIsRefusedOnceRestoresHaveTakenTheListsHead(long seed) {
        Fuzzer.Result result = Fuzzer.run(seed, List.of());

        assertNull(result.violation());
        assertTrue(result.events().toString().contains("cannot hand over: this node lacks admissions or seals"));
    }

    @ParameterizedTest
    @ValueSource(longs = {9_100_118, 20_270_307_565L, 20_270_308_488L})
    void aSlotOfWhichRestoresHaveTakenEveryCopyIsCountedApart(long seed) {
        Fuzzer.Result result = Fuzzer.run(seed, List.of());

        assertNull(result.violation());
        assertTrue(result.counts().get(Count.OVERTURNED_BY_OVER_A_THIRD) > 0);
    }

    @Test
    void aNewListBringsLedgersTogetherAfterEveryCopyOfAHeadWasLost() {
        Fuzzer.Result result = Fuzzer.run(9_200_186, List.of());

        assertNull(result.violation());
        assertEquals(1, result.counts().get(Count.LISTS_WITH_A_LOST_HEAD));
    }

    @Test
    void anAppointmentBringsLedgersTogetherAfterABackupHasBroughtBackALostList() {
        Fuzzer.Result result = Fuzzer.run(20_270_108_852L, List.of());

        assertNull(result.violation());
        assertEquals(1, result.counts().get(Count.CONFLICTING_LISTS));
    }

    @Test
    void aTopUpPaysAlthoughRestoresHaveTakenEveryCopyOfItsRelease() {
        assertNull(Fuzzer.run(20_270_105_514L, List.of()).violation());
    }

    @Test
    void aStewardThatIsRestoredToItsTimeAsWitnessMakesNoRivalFirm() {
        Fuzzer.Result result = Fuzzer.run(20_270_104_930L, List.of());

        assertNull(result.violation());
        assertEquals(0, result.counts().getOrDefault(Count.OVERTURNED_BY_OVER_A_THIRD, 0L));
    }

    /** Each search begins at a seed that has failed before, which only saves time. */
    @ParameterizedTest
    @CsvSource({
        "REPEAT, 8, PLAIN_SUMS",
        "TOP_UP, 14, PLAIN_SUMS",
        "TESTIMONY, 1, FIRM_PAYMENTS_STAY",
        "TWO_THIRDS, 3, FIRM_PAYMENTS_STAY",
        "TESTIFY_ONCE, 5, FIRM_PAYMENTS_STAY",
        "RELEASE_WHEN_DUE, 3, TIMELY_CLOSINGS_PAY",
        "RESTORED_STEWARD_WAITS, 11, FIRM_PAYMENTS_STAY",
        "LASTING_TESTIMONY, 3, FIRM_PAYMENTS_STAY",
        "SEAL, 3, SEALED_PAYMENTS_STAY",
        "PINNED_HEADS, 1, MONEY_CONSERVED",
        "ALLOWANCE, 1, BOUNDED_LOSSES"
    })
    void eachControlBreaksItsClaim(Control control, long firstSeed, Claim claim) {
        for (long seed = firstSeed; seed < firstSeed + 200; seed += 2) {
            Violation violation = Fuzzer.run(seed, List.of(control)).violation();
            if (violation != null && violation.claim() == claim) {
                return;
            }
        }
        fail("100 histories without " + control + " never broke " + claim);
    }
}
