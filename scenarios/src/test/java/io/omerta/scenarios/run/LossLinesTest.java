package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Sweep;
import io.omerta.scenarios.run.chart.LossLines;
import io.omerta.scenarios.sweep.SweepReport;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LossLinesTest {
    private static final String ECONOMY =
            """
            schema_version: 3
            replications: 1
            economy:
              type: nodes
              days: 20
              groups:
                - {name: members, count: 10, buys: {per_day: 0.3, hours: 4}, sells: {price: 1 cr}, decides: {type: node}}
                - {name: sybils, count: 1, admitted: 0, decides: {type: sybil, from: 5 d, names: 4, admitted: 2, hours: 12}}
            """;

    private static void assertNames(RunOutcome run, String sentence, String metric) {
        String losses = String.join("\n", run.result().highlights().losses());
        Matcher loss = Pattern.compile(sentence).matcher(losses);
        assertTrue(loss.find(), losses);
        double amount = Runs.metrics(run).get(metric);
        assertEquals(amount, Double.parseDouble(loss.group(1)), amount / 1000);
    }

    @Test
    void anEconomyNamesTheAttackersThatTookVmTime() {
        assertNames(Runs.run(Runs.scenario(ECONOMY)), "lost (\\S+) h of VM time to the group sybils", "attack.taken");
    }

    @Test
    void anEconomyNamesTheMembersThatPaidForNothing() {
        RunOutcome run = Runs.run(Runs.scenario(
                ECONOMY,
                "economy.prepaid=true",
                "economy.groups[1]={name: cheats, count: 3, sells: {}, decides: {type: schedule, attacker: true,"
                        + " strategies: [{failing_percent: 100, price_basis: lowest, price_percent: 50}]}}"));

        assertNames(run, "the group members lost (\\S+) cr to providers", "trade.lost_pay");
    }

    @Test
    void aSweepNamesThePointsWithALoss() {
        Scenario scenario =
                Runs.scenario(ECONOMY + "sweep: {axes: [{key: 'economy.groups[1].decides.admitted', values: [0, 2]}]}");
        Sweep sweep = Objects.requireNonNull(scenario.sweep());
        SortedMap<Integer, RunResult> points = Runs.points(sweep);

        assertEquals(
                List.of("In economy.groups[1].decides.admitted=2: "
                        + points.get(1).highlights().losses().get(0)),
                SweepReport.of(scenario, sweep, points, points.get(0).manifest())
                        .highlights()
                        .losses());
    }

    @Test
    void aSummaryBeginsWithViolationsAndCountsWhatItLeavesOut() {
        List<String> lines = LossLines.ofRuns(IntStream.range(0, 23)
                .mapToObj(run -> new LossLines.Run(
                        "r" + run,
                        run == 22 ? Outcome.VIOLATED : Outcome.HELD,
                        List.of("In split: a lost 2 cr.", "In split: b lost 1 cr."))));

        assertEquals(List.of("In r22, split: a lost 2 cr.", "In r0, split: a lost 2 cr."), lines.subList(0, 2));
        assertEquals(List.of("Other runs with a loss: 3."), lines.subList(20, lines.size()));
    }
}
