package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.sim.record.Chart;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The first command of the README. */
class MainJobTest {
    @Test
    void honestMembersArePaidAfterTheLedgersHaveDiffered() {
        RunOutcome run = Runs.run(ScenarioLoader.load(Path.of("network", "omerta.yaml"), List.of()));
        double mostDiffering = run.result().charts().stream()
                .filter(chart -> chart.id().equals("ledger-differences"))
                .flatMapToDouble(chart ->
                        Arrays.stream(((Chart.Lines) chart).series().get(0).y()))
                .max()
                .orElseThrow();

        assertEquals(List.of(), HonestHistoriesIT.failures(run));
        assertEquals(List.of(), run.result().warnings());
        assertTrue(mostDiffering > 5);
    }
}
