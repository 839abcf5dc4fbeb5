package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** "Every invariant of the protocol files holds" is said of all files that peers run: a false one in any of them is found. */
class CheckedTransactionsTest {
    private static final String SESSIONS =
            """
            schema_version: 3
            name: checked
            replications: 1
            duration: 15 min
            network: {preset: omerta, nodes: 12, loss: off, overlay: {type: random-regular, degree: 4}}
            workload: {type: sessions, sessions: 3, session_duration: 20 s}
            """;

    private static double violations(String... settings) {
        return Objects.requireNonNull(
                Runs.metrics(Runs.run(Runs.scenario(SESSIONS, settings))).get("violations.declared-invariants"));
    }

    @ParameterizedTest
    @CsvSource({
        "until=lock, 02@3, OneClosing, CLOSED",
        "until=attestation, 02@3, OneClosing, CLOSED",
        "until=settlement, 01@2, OwedIsSigned, RUNNING"
    })
    void aFalseInvariantIsViolated(String setting, String transaction, String before, String state) {
        String never = "invariant Never \"\" (ALL(Provider, p => p.state != Provider." + state + "))";
        String change = "workload.changes=[{transaction: '%s', replace: 'invariant %s', with: '%s invariant %2$s'}]"
                .formatted(transaction, before, never);
        assertEquals(0, violations("workload." + setting));
        assertTrue(violations("workload." + setting, change) > 0);
    }
}
