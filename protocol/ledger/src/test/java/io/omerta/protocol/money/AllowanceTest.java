package io.omerta.protocol.money;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.rules.RuleSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class AllowanceTest {
    private static final long HOUR = MoneyTerms.HOUR;
    private static final long DAY = MoneyTerms.DAY;
    private static final long RATE = 2_000_000;
    private static final long NOW = 100 * DAY;

    private static long serving(long... spans) {
        return Allowance.ofServingMicros(
                RuleSet.STANDARD, List.of(new long[] {spans[0], spans[1]}, new long[] {spans[2], spans[3]}), RATE, NOW);
    }

    @Test
    void aProviderRisksAHundredthOfTheTimeInWhichItCouldServeAndAtLeastAnHour() {
        assertEquals(RATE, serving(0, 0, NOW - 100 * HOUR, NOW));
        assertEquals(RATE, serving(0, 0, NOW - 100 * HOUR, NOW - HOUR));
        assertEquals(2 * RATE, serving(NOW - 300 * HOUR, NOW - 200 * HOUR, NOW - 100 * HOUR, NOW));
        // Of a whole month there are 720 hours, also if it was there for longer and still is.
        assertEquals(RATE * 72 / 10, serving(0, 1, 2, Price.NO_LIMIT));
        assertEquals(RATE, serving(0, NOW - 30 * DAY, NOW - 30 * DAY, NOW - 30 * DAY + 99 * HOUR));
    }

    @Test
    void aConsumerRisksAHundredthOfWhatItSpendsAndAtLeastTenMinutes() {
        assertEquals(RATE / 6, Allowance.ofPayingMicros(RuleSet.STANDARD, 0, RATE));
        assertEquals(RATE / 6, Allowance.ofPayingMicros(RuleSet.STANDARD, RATE, RATE));
        assertEquals(RATE, Allowance.ofPayingMicros(RuleSet.STANDARD, 100 * RATE, RATE));
    }

    @Test
    void whatWasSpentIsForgottenAfterAMonth() {
        Spending spending = new Spending(RuleSet.STANDARD);
        spending.add(5, 0);
        spending.add(7, DAY - 1);
        spending.add(30, 29 * DAY);
        assertEquals(42, spending.micros(30 * DAY - 1));
        assertEquals(12, spending.days().get(0L));
        assertEquals(30, spending.micros(30 * DAY));
        assertEquals(0, spending.micros(59 * DAY));
        spending.add(Long.MAX_VALUE, 60 * DAY);
        spending.add(Long.MAX_VALUE, 61 * DAY);
        assertEquals(Long.MAX_VALUE, spending.micros(61 * DAY));
    }
}
