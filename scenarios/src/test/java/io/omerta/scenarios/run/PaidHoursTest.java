package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.scenarios.load.ScenarioLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PaidHoursTest {

    @Test
    void hoursAreThoseThatWerePaidAtTheRateOfTheirLocks() {
        List<String> sixOfTenMinutes = List.of("replications=1", "workload.sessions=6", "workload.hourly_rate=4 cr");
        Map<String, Double> seen =
                Runs.metrics(Runs.run(ScenarioLoader.load(Path.of("protocol", "happy-path.yaml"), sixOfTenMinutes)));

        assertEquals(1, seen.get("money.hours"), 0.1, "each may be paid a minute ahead");
        assertEquals(seen.get("money.paid"), 4 * seen.get("money.hours"), 0.01);
    }
}
