package io.omerta.cli.options;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.scenarios.model.InvalidInputException;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuantitiesTest {
    @ParameterizedTest
    @CsvSource({"2G,2048", "2GB,2048", "2 GiB,2048", "1.5g,1536", "300Mi,300", "2048KiB,2", ".5T,524288"})
    void sizesAreBinary(String text, long mebibytes) {
        assertEquals(mebibytes << 20, Quantities.bytes("--disk", text));
    }

    @ParameterizedTest
    @CsvSource({"30m,1800", "30min,1800", "1.5h,5400", "1h30m,5400", "2 Days,172800", "2 mins 5s,125", "0.1s,1"})
    void timesMayHaveFractionsAndSeveralUnits(String text, long seconds) {
        assertEquals(seconds, Quantities.seconds("--time", text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "512", "-1m", "1,5m", "500ms", "1h30", "1 month", "99999999999999999999m"})
    void whatIsAmbiguousIsRefused(String text) {
        assertThrows(InvalidInputException.class, () -> Quantities.seconds("--time", text));
        assertThrows(InvalidInputException.class, () -> Quantities.bytes("--disk", text));
    }

    @Test
    void drawnTimesAreReadAsWritten() {
        new Random(3)
                .ints(500, 0, 10_000_000)
                .forEach(seconds -> assertEquals(
                        seconds,
                        Quantities.seconds(
                                "--time", seconds / 3600 + "h" + seconds / 60 % 60 + "m" + seconds % 60 + "s")));
    }
}
