package io.omerta.protocol.money.catchup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpectedIncomeTest {
    private static final long NOTED = 1_000_000;

    private final ExpectedIncome expected = new ExpectedIncome();

    @ParameterizedTest
    @CsvSource({"4, 6, false", "10, 0, false", "15, 0, true", "-4, 10, false"})
    void onlyAnAdditionCountsAgainstIt(long corrected, long left, boolean mayIncludeMore) {
        expected.set(10, NOTED);

        expected.corrected(corrected, NOTED + 60);

        assertEquals(left, expected.micros());
        assertEquals(mayIncludeMore, expected.mayInclude(NOTED));
    }

    @Test
    void anOpeningMayIncludeAllThatCameBefore() {
        expected.set(10, NOTED);

        expected.opened(NOTED + 60);

        assertEquals(0, expected.micros());
        assertTrue(expected.mayInclude(NOTED));
        assertFalse(expected.mayInclude(NOTED + 61));
    }
}
