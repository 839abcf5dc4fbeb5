package io.omerta.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OfferingTest {
    @ParameterizedTest
    @CsvSource({"0, 0", "2, 2000000", "0.25 cr, 250000", "1 000 credits, 1000000000", "10000000, 10000000000000"})
    void aPriceIsWrittenAsAnyAmountIs(String text, long micros) {
        assertEquals(micros, Offering.credits(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10000000.000001"})
    void aPriceThatNoLockCouldHaveIsRefusedWithTheBounds(String text) {
        assertEquals(
                "a price is at most 10000000 credits",
                assertThrows(IllegalArgumentException.class, () -> Offering.credits(text))
                        .getMessage());
    }
}
