package io.omerta.scenarios.load;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.InvalidInputException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A setting that another would override is refused with both keys. */
class OverriddenSettingsTest {
    private static final String SESSIONS =
            "duration: 1 d\nnetwork: {preset: omerta, nodes: 8}\nworkload: {type: sessions, sessions: 1}\n";

    private static void assertRefusedUntil(String text, String setting, String keys, String remedy) {
        String scenario = "schema_version: 3\n" + text;
        String message = assertThrows(
                        InvalidInputException.class,
                        () -> ScenarioLoader.loadText("s.yaml", scenario, Path.of(""), List.of(setting.split(" & "))))
                .getMessage();
        for (String key : keys.split(" & ", -1)) {
            assertTrue(message.contains(key), message);
        }
        assertDoesNotThrow(() -> ScenarioLoader.loadText(
                "s.yaml", scenario, Path.of(""), List.of((setting + " & " + remedy).split(" & "))));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            textBlock =
                    """
            workload.session_duration=6 h ! session_duration & metered.lock_duration ! workload.metered.lock_duration=6 h
            workload.metered.lock_duration=5 min ! session_duration & metered.lock_duration ! workload.session_duration=5 min
            workload.session_duration=1 h & workload.hourly_rate=20 cr ! session_duration & amount & hourly_rate ! workload.amount=20 cr
            workload.metered.grace=1 d ! grace period & 7 d ! workload.metered.grace=7 d
            workload.metered={laptops: {count: 2}, office_hours: [{nodes: all}]} ! office_hours & laptops ! workload.metered.office_hours=[{nodes: [node_7]}]
            """)
    void inSessions(String setting, String keys, String remedy) {
        assertRefusedUntil(SESSIONS, setting, keys, remedy);
    }
}
