package io.omerta.scenarios.run.warning;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.Runs;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnknownLeadsTest {
    @Test
    void aMisspeltMetricIsWarnedOf() {
        RunOutcome outcome = Runs.run(Runs.scenario(Runs.GOSSIP, "report.lead=[gossip.t50, gosip.t90]"));

        assertEquals(
                List.of(Warnings.note(
                        "report.lead names gosip.t90, which this run does not have; did you mean \"gossip.t90\"?")),
                outcome.result().warnings());
    }

    @Test
    void theBeginningOfAChartsIdentifierNamesIt() {
        assertEquals(List.of(), UnknownLeads.of(List.of("coverage"), List.of(), List.of("coverage-a")));
    }

    @Test
    void theChartOfASweepIsMissedByTheSweepAndNotByItsPoints() {
        List<String> lead = List.of("gossip.coverage", "gossip.coverage-map");

        assertEquals(List.of(), UnknownLeads.of(lead, List.of("gossip.coverage"), List.of()));
        assertEquals(List.of(), UnknownLeads.ofSweep(lead, List.of("gossip.coverage-lines", "gossip.coverage-map")));
        assertEquals(
                1, UnknownLeads.ofSweep(lead, List.of("gossip.coverage-lines")).size());
    }
}
