package io.omerta.protocol.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.source.Severity;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ShippedFilesTest {
    /** The program takes that for known when it reads them. */
    @ParameterizedTest
    @EnumSource
    void eachPassesTheWholeCheck(ShippedTransactions shipped) {
        assertEquals(
                List.of(),
                Checker.check(shipped.source(), ShippedTransactions.imports()).diagnostics().stream()
                        .filter(diagnostic -> diagnostic.severity() == Severity.ERROR)
                        .toList());
    }
}
