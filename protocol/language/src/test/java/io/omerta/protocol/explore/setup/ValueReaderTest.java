package io.omerta.protocol.explore.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ValueReaderTest {
    @Test
    void aLongStringWithEscapesIsOneToken() {
        String text = '"' + "a\\\"".repeat(100_000) + '"';

        assertEquals(text, new ValueReader(null, text + ", 1").next("a string"));
    }
}
