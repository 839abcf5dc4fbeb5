package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.scenarios.load.ScenarioLoader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A server returns after 20 days. The two other members share no hour, so all three count themselves stale. */
class ClubWithoutItsServerIT {
    @Test
    void theyCompareBalancesWithoutWaitingAWeek() {
        List<String> club = List.of("seed=8899135385289516444", "replications=1");
        RunOutcome run = Runs.run(ScenarioLoader.load(Path.of("network/clubs.yaml"), club));

        assertEquals(1, Runs.metrics(run).get("club.good"));
    }
}
