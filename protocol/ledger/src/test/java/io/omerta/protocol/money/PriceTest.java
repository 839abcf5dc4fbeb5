package io.omerta.protocol.money;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class PriceTest {
    private static final long TWO_CREDITS = 2_000_000;
    private static final long AMOUNT = 3_000_000;

    @Test
    void aPriceIsThatOfTheTimeAndAtMostTheAmount() {
        assertEquals(0, Price.ofSeconds(0, TWO_CREDITS, AMOUNT));
        assertEquals(16_666, Price.ofSeconds(30, TWO_CREDITS, AMOUNT));
        assertEquals(33_333, Price.ofSeconds(60, TWO_CREDITS, AMOUNT));
        assertEquals(AMOUNT, Price.ofSeconds(7_200, TWO_CREDITS, AMOUNT));
        assertEquals(1, Price.ofSeconds(1, 1, AMOUNT));
        assertEquals(0, Price.ofSeconds(1, 0, AMOUNT));
    }

    @Test
    void noPriceOverflows() {
        assertEquals(AMOUNT, Price.ofSeconds(Long.MAX_VALUE, MoneyTerms.RATE_MAX, AMOUNT));
        assertEquals(MoneyTerms.AMOUNT_MAX, Price.ofSeconds(1L << 60, MoneyTerms.RATE_MAX, MoneyTerms.AMOUNT_MAX));
        assertEquals(
                (MoneyTerms.AMOUNT_MAX * 3_600 - 1) / 7,
                Price.secondsPaid(MoneyTerms.AMOUNT_MAX - 1, 7, MoneyTerms.AMOUNT_MAX));
    }

    @Test
    void aTotalPaysForAllSecondsWhosePriceIsNotAboveIt() {
        assertEquals(29, Price.secondsPaid(16_665, TWO_CREDITS, AMOUNT));
        assertEquals(30, Price.secondsPaid(16_666, TWO_CREDITS, AMOUNT));
        assertEquals(0, Price.secondsPaid(0, TWO_CREDITS, AMOUNT));
        assertEquals(Price.NO_LIMIT, Price.secondsPaid(AMOUNT, TWO_CREDITS, AMOUNT));
        assertEquals(Price.NO_LIMIT, Price.secondsPaid(0, 0, AMOUNT));
        for (long seconds = 1; seconds < 5_400; seconds += 7) {
            long price = Price.ofSeconds(seconds, TWO_CREDITS, AMOUNT);
            long paid = Price.secondsPaid(price, TWO_CREDITS, AMOUNT);
            assertEquals(price, Price.ofSeconds(paid, TWO_CREDITS, AMOUNT));
            assertEquals(true, Price.ofSeconds(paid + 1, TWO_CREDITS, AMOUNT) > price, "at " + seconds);
        }
    }

    @Test
    void twoMetersThatLieDecideNothing() {
        assertEquals(7, Price.metered(List.of(5L, 9L, 7L, 100L), 50));
        assertEquals(50, Price.metered(List.of(60L, 70L, 80L), 50));
        assertEquals(0, Price.metered(List.of(10L, 10L), 50));
        assertEquals(0, Price.metered(List.of(), 50));
        assertEquals(10, Price.metered(List.of(10L, 10L, 10L, 1_000L, 1_000L), 5_000));
    }
}
