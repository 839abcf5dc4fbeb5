package io.omerta.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.InvalidInputException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MutantOptionsTest {
    private static MutantOptions checked(String... arguments) {
        MutantOptions options = MutantOptions.parse(List.of(arguments));
        MutantBenchmark.requireWork(options, 50, List.of("io.omerta.protocol.WalletTest"));
        return options;
    }

    @Test
    void argumentsReplaceTheirDefaults() {
        assertEquals(
                new MutantOptions(1, 30, 49, 0, ".*Test", List.of("H", "L"), Path.of("out/mutants")),
                checked("skip=49", "search=0"));
    }

    @ParameterizedTest
    @CsvSource({
        "--help, the defaults are seed=1",
        "count=abc, count=abc is not a whole number from 1 to",
        "count=0, count=0 is not a whole number from 1 to",
        "search=-5, search=-5 is not a whole number from 0 to",
        "skip=50, leaves none of the 50 mutants",
        "tests=(, is not a regular expression",
        "tests=WalletTest, matches no test"
    })
    void aWrongArgumentIsRefusedWithItsReason(String argument, String reason) {
        String error = assertThrows(InvalidInputException.class, () -> checked(argument))
                .toString();
        assertTrue(error.contains(reason), error);
    }
}
