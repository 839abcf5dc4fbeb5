package io.omerta.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.SmallScenario;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a sweep writes and prints. */
class SweepOutputsTest {
    private static final String SWEEP = SmallEconomy.TEXT
            + """
            sweep:
              axes:
                - {key: economy.supply.grant, values: [4 cr, 40 cr]}
                - {key: "economy.groups[0].sells.price", values: [1 cr, 2 cr]}
            """;

    private SmallEconomy economy;

    @BeforeEach
    void folder(@TempDir Path folder) {
        economy = new SmallEconomy(folder);
    }

    @Test
    void theTablesOfPointsAreJoinedAlsoWhenAnEarlierCommandRanThem() throws IOException {
        economy.run("sweep", SWEEP, "--no-pictures", "--set", "sweep.axes[0].values=[40 cr]");
        economy.run("sweep", SWEEP, "--no-pictures");

        List<Map<String, String>> members = economy.table("members");
        assertEquals(4 * 2 * 6, members.size());
        assertEquals(
                List.of("0 4 cr 1.0", "1 4 cr 2.0", "2 40 cr 1.0", "3 40 cr 2.0"),
                members.stream()
                        .map(row -> row.get("point") + " " + row.get("economy.supply.grant") + " "
                                + row.get("economy.groups[0].sells.price (cr)"))
                        .distinct()
                        .toList());
        members.forEach(row -> assertEquals(
                1e6 * Double.parseDouble(row.get("economy.supply.grant (cr)")),
                Double.parseDouble(row.get("issued_ucr"))));
        assertEquals(
                4,
                economy.table("series").stream()
                        .map(row -> row.get("point"))
                        .distinct()
                        .count());
    }

    @Test
    void onlyLeadingAndNamedMetricsThatVaryAreDrawnOnceEach() throws IOException {
        economy.run(
                "sweep",
                SWEEP + "  metrics: [price.paid, members, trade.served.members]\nreport: {lead: [trade.served]}\n",
                "--no-pictures");

        RunResult result = economy.result();
        List<String> charts = result.charts().stream().map(Chart::id).toList();
        assertEquals(List.of("trade.served-lines", "price.paid-lines"), charts);
        assertTrue(result.notes().contains("The same at every point, and so without a chart: members."));
    }

    @Test
    void theBandOfAPercentageStaysWithinItsRange() throws IOException {
        economy.run("sweep", SWEEP, "--no-pictures");

        Chart.Lines served = (Chart.Lines) economy.result().charts().get(0);
        assertTrue(served.caption().contains("limits of the metric"), served.caption());
        for (Chart.Series series : served.series()) {
            assertTrue(Arrays.stream(series.high()).allMatch(high -> high <= 100));
            assertTrue(Arrays.stream(series.low()).allMatch(low -> low >= 0));
        }
    }

    @Test
    void theBandsOfAGiniCoefficientEndAtOne() throws IOException {
        String unequal =
                """
                schema_version: 3
                replications: 2
                confidence: 0.99
                economy:
                  type: nodes
                  days: 20
                  supply: {type: grant, grant: 40 cr}
                  groups:
                    - {name: buyers, count: 3, buys: {per_day: 0.1, hours: 12}}
                    - {name: seller, count: 1, sells: {price: 2 cr, machines: 3}}
                    - {name: both, count: 2, buys: {per_day: 0.2, hours: 12}, sells: {price: 2 cr}}
                sweep: {axes: [{key: economy.days, values: [8, 12, 20]}], metrics: [money.gini]}
                """;
        economy.run("sweep", unequal, "--no-pictures");
        assertEquals(1, highest("money.gini-lines"));

        economy.run("run", unequal, "--no-pictures");
        assertEquals(1, highest("groups-money-gini"));
    }

    @Test
    void anAxisThatIsNamedLikeAColumnGetsAColumnOfItsOwn() throws IOException {
        economy.run("sweep", SmallEconomy.TEXT + "sweep: {axes: [{key: seed, values: [5, 6]}]}\n", "--no-pictures");

        List<Map<String, String>> members = economy.table("members");
        assertEquals(
                List.of("5", "6"),
                members.stream().map(row -> row.get("sweep.seed")).distinct().toList());
        assertEquals(4, members.stream().map(row -> row.get("seed")).distinct().count());
        String header =
                Files.readAllLines(economy.latest().resolve("metrics.csv")).get(0);
        assertTrue(header.endsWith(",point,seed,sweep.seed"), header);
    }

    @Test
    void aDesignSaysWhatTheCommandLineChanged() throws IOException {
        String design =
                """
                sweep:
                  method: morris
                  trajectories: 2
                  factors: [{key: economy.neighbours, from: 2, to: 5}]
                  metrics: [trade.served]
                """;

        String out = economy.run("sweep", SmallEconomy.TEXT + design, "--no-pictures", "--set=economy.days=7");

        assertTrue(out.contains("economy.days = 7 (file: 20)"), out);
        assertTrue(economy.page().contains("the values of the factors replace these"));
    }

    @Test
    void picturesOfAPointAreDrawnOnRequest() throws IOException {
        economy.run(
                "sweep",
                SmallScenario.GOSSIP
                        + "sweep: {axes: [{key: workload.fanout, values: [2, 4]}], metrics: [gossip.t50]}\n",
                "--set=schema_version=3");
        assertEquals(1, foldersOfPictures());

        String out = economy.omerta(0, "report", economy.latest().toString(), "--point=1");

        assertEquals(2, foldersOfPictures());
        assertTrue(out.contains("workload.fanout = 4"), out);
        assertTrue(economy.omerta(3, "report", economy.latest().toString(), "--point=2")
                .contains("has no point 2; its 2 points have numbers from 0 to 1"));
    }

    @Test
    void theConsoleShowsTheFirstPointsOnly() {
        String out = economy.run(
                "sweep",
                SmallEconomy.TEXT + "sweep: {axes: [{key: economy.days, from: 1, to: 22, steps: 22}]}\n",
                "--no-pictures",
                "--replications=1");

        assertTrue(out.contains("... and 2 more in the report"), out);
        assertTrue(out.lines().count() < 40, out);
    }

    @Test
    void whatHeldAtAllPointsIsOneLineAlsoWhenTheirValuesHaveSlashes() {
        String out = economy.run(
                "sweep", SmallEconomy.TEXT + "sweep: {axes: [{key: title, values: [a/b, c/d]}]}\n", "--no-pictures");

        assertTrue(out.contains("in 2 variants: the ledger holds"), out);
    }

    private double highest(String id) throws IOException {
        return economy.result().charts().stream()
                .filter(chart -> chart.id().equals(id))
                .flatMap(chart -> ((Chart.Lines) chart).series().stream())
                .flatMapToDouble(series -> Arrays.stream(series.high()))
                .filter(high -> !Double.isNaN(high))
                .max()
                .orElseThrow();
    }

    private long foldersOfPictures() throws IOException {
        try (Stream<Path> files = Files.walk(economy.out())) {
            return files.filter(file -> file.endsWith("charts")).count();
        }
    }
}
