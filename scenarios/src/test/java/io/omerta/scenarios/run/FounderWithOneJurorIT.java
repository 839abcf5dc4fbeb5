package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.scenarios.load.ScenarioLoader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A sole founder returns after 16 days. It has no anchor, and its one juror cannot make a finding alone. */
class FounderWithOneJurorIT {
    @Test
    void membersStandInAndItsLedgerIsRepaired() {
        List<String> club = List.of("seed=6303543199221831183", "replications=1");
        RunOutcome run = Runs.run(ScenarioLoader.load(Path.of("network/clubs.yaml"), club));

        assertEquals(1, Runs.metrics(run).get("club.good"));
    }
}
