package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The first command of the README. */
class MainJobTest {
    @Test
    void afterADoubleSpendAcrossAPartitionAllLedgersAgree() throws IOException {
        assertTrue(Files.readString(Path.of("..", "README.md")).contains("run scenarios/network/convergence.yaml"));
        RunOutcome run = withLedgersThatDiffered("convergence.yaml");

        run.result().verdicts().forEach(verdict -> assertEquals(Outcome.HELD, verdict.outcome(), verdict::toString));
        assertReadmeShows(Runs.metrics(run));
        assertEquals(
                Map.of("payment to node_15", List.of(8.0, 15.0), "payment to node_14", List.of(7.0, 0.0)),
                ledgersThatCountEachRival(run));
        assertEquals(
                List.of("node_14 lost 6 cr of VM time to node_0."),
                run.result().highlights().losses());
    }

    /** For each payment of the double spend, the values that its curve takes, in order. */
    private static Map<String, List<Double>> ledgersThatCountEachRival(RunOutcome run) {
        return run.result().charts().stream()
                .filter(chart -> chart.id().equals("double-spend"))
                .flatMap(chart -> ((Chart.Lines) chart).series().stream())
                .collect(Collectors.toMap(
                        Chart.Series::name,
                        series -> Arrays.stream(series.y()).distinct().boxed().toList()));
    }

    private static RunOutcome withLedgersThatDiffered(String file) {
        RunOutcome run = Runs.run(ScenarioLoader.load(Path.of("network", file), List.of()));
        double mostDiffering = run.result().charts().stream()
                .filter(chart -> chart.id().equals("ledger-differences"))
                .flatMapToDouble(chart ->
                        Arrays.stream(((Chart.Lines) chart).series().get(0).y()))
                .max()
                .orElseThrow();

        assertEquals(List.of(), run.result().warnings());
        assertTrue(mostDiffering > 5);
        return run;
    }

    private static void assertReadmeShows(Map<String, Double> metrics) throws IOException {
        List<MatchResult> shown = Pattern.compile("(?m)^  (books\\.\\w+) +([\\d.]+)")
                .matcher(Files.readString(Path.of("..", "README.md")))
                .results()
                .toList();
        assertEquals(3, shown.size());
        for (MatchResult line : shown) {
            assertEquals(Double.parseDouble(line.group(2)), metrics.get(line.group(1)), 5e-7, line.group(1));
        }
    }
}
