package io.omerta.node.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AmountTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2 | 2000000",
                " 0.25 cr | 250000",
                "0.000001 | 1",
                "1 000 credits | 1000000000",
                "1'234'567.5cr | 1234567500000",
                "12_000 credit | 12000000000",
                "2000000000 | 2000000000000000",
                "0 | 0"
            })
    void anAmountIsReadAsPeopleWriteIt(String text, long micros) {
        assertEquals(micros, Amount.micros(text));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1,000 | the comma may mean two things",
                "0,5 cr | the comma may mean two things",
                "-3 | not below 0",
                "0.0000001 | the smallest amount is 0.000001",
                "2000000001 | at most 2000000000 credits",
                "12 34 | written like 2",
                "5 EUR | written like 2",
                "'' | written like 2",
                "1e9 | written like 2"
            })
    void whatIsNoAmountIsToldInOneLine(String text, String reason) {
        String message = assertThrows(IllegalArgumentException.class, () -> Amount.micros(text))
                .getMessage();
        assertTrue(message.contains(reason), message);
        assertFalse(message.contains("\n"), message);
    }

    @Test
    void aLongRowOfDigitsIsRefusedUnread() {
        String message = assertThrows(IllegalArgumentException.class, () -> Amount.micros("7".repeat(5_000)))
                .getMessage();
        assertTrue(message.endsWith("in at most 100 characters, but this one has 5000"), message);
    }
}
