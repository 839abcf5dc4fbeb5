package io.omerta.cli.run;

import static io.omerta.cli.scenario.Workspace.assertSays;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.scenario.Workspace;
import io.omerta.reports.RunReport;
import io.omerta.sim.record.Chart;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sweeps, sensitivity analyses and searches of a function whose answers are known. */
class DesignsIT {
    private static final String RUNS = "ishigami.runs";
    private static final String SEARCH = "search ~/f.yaml --out ~/out --no-pictures";
    private static final String VARIANTS = """
            variants: [{name: seven}, {name: nine, set: {economy.a: 9}}]
            compare: {metrics: [value]}
            """;
    private static final String FACTORS =
            "factors: [{key: economy.x, from: 0, to: 1}, {key: economy.y, values: [0.5, 1]}]";
    private static final String GRID = "axes: [{key: economy.y, from: 0.5, to: 1, steps: 2}]";
    private static final String CUBE = "method: latin-hypercube, points: 6, " + FACTORS;
    private static final String MORRIS = "method: morris, trajectories: 2, " + FACTORS;
    private static final String SOBOL = "method: sobol, rows: 4, " + FACTORS;

    private final Workspace user;

    DesignsIT(@TempDir Path folder) {
        user = new Workspace(folder);
    }

    @BeforeEach
    void writeTheModel() throws IOException {
        user.write(
                "Ishigami.java", Files.readString(Path.of("src/test/resources/io/omerta/cli/run/Ishigami.java.txt")));
    }

    @AfterAll
    static void forgetTheCount() {
        System.clearProperty(RUNS);
    }

    @Test
    void theIndicesOfIshigamisFunctionLieWithinTheirIntervals() throws IOException {
        write("""
                sweep:
                  method: sobol
                  rows: 512
                  metrics: [value]
                  factors:
                    - {key: economy.x, from: -3.14159, to: 3.14159}
                    - {key: economy.y, from: -3.14159, to: 3.14159}
                    - {key: economy.z, from: -3.14159, to: 3.14159}
                """);
        double ofX = Math.pow(1 + 0.1 * Math.pow(Math.PI, 4) / 5, 2) / 2;
        double ofY = 49.0 / 8;
        double ofXz = 0.01 * Math.pow(Math.PI, 8) * 8 / 225;
        Map<String, Double> variances = Map.of(
                "economy.x first",
                ofX,
                "economy.y first",
                ofY,
                "economy.z first",
                0.0,
                "economy.x total",
                ofX + ofXz,
                "economy.y total",
                ofY,
                "economy.z total",
                ofXz);

        user.omerta(0, "sweep ~/f.yaml");

        assertEquals(6, table("indices").size());
        for (JsonNode row : table("indices")) {
            assertWithin(
                    variances.get(row.get("factor").asText() + " "
                                    + row.get("measure").asText())
                            / (ofX + ofY + ofXz),
                    row,
                    0.35);
        }
        assertEquals(7, user.read("out/latest/indices.csv").lines().count());
    }

    @Test
    void aCalibrationFindsTheKnownAnswerWithinItsInterval() throws IOException {
        write(
                "agents: {search: {runs: 30, objectives: [{metric: value, target: 0.5}], vary: [{key: economy.x, from: 0, to: 1.5}]}}");

        assertSays(user.omerta(0, SEARCH + " --replications 20", "economy.noise=0.03"), "value is calibrated to 0.5");

        assertWithin(Math.PI / 6, table("calibration").getFirst(), 0.1);
    }

    @Test
    void twoTargetsAreMetTogetherEachInItsOwnUnit() throws IOException {
        write("""
                agents:
                  search:
                    runs: 150
                    objectives: [{metric: value, target: 1.5, tolerance: 0.03}, {metric: sum, target: 900 ms, tolerance: 10 ms}]
                    vary: [{key: economy.x, from: 0, to: 1}, {key: economy.y, from: 0.2, to: 1}]
                """);

        user.omerta(0, SEARCH);

        double x = table("calibration").get(0).get("value").asDouble();
        double y = table("calibration").get(1).get("value").asDouble();
        assertEquals(0.9, x + y, 0.01);
        assertEquals(1.5, Math.sin(x) + 7 * Math.pow(Math.sin(y), 2), 0.03);
    }

    @Test
    void aTargetOutOfReachIsInconclusiveAndHasNoInterval() throws IOException {
        write(
                "agents: {search: {runs: 15, objectives: [{metric: value, target: 2}], vary: [{key: economy.x, from: 0, to: 3}]}}");

        assertSays(user.omerta(2, SEARCH), "widen the ranges");

        assertTrue(table("calibration").getFirst().get("low").isNull());
        assertSays(
                user.omerta(3, SEARCH, "agents.search.objectives[0].target=2 MB"), "is in MB, but value is a number");
        assertSays(user.omerta(3, SEARCH, "agents.search.objectives[0].target=0"), "needs a tolerance");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "values: [0.5, 0.7, 0.9]",
                "from: 0.5, to: 0.9, steps: 3",
                "values: [0.5, 0.9], with: {economy.z: [2, 3]}"
            })
    void axesFactorsAndSearchesTakeTheSameSetting(String values) throws IOException {
        String setting = "[{key: economy.x, " + values + "}]";
        write("agents: {search: {runs: 5, objectives: [{maximize: value}], vary: " + setting + "}}");
        double best = Math.sin(0.9) * (values.contains("with") ? 9.1 : 1);

        user.omerta(0, SEARCH);
        assertEquals(best, summary().at("/metrics/0/value").asDouble(), 1e-9);
        for (String design : List.of("axes: ", "method: latin-hypercube, points: 6, factors: ")) {
            user.omerta(0, "sweep ~/f.yaml", "sweep={metrics: [value], " + design + setting + "}");
            assertEquals(
                    best,
                    table("points").stream()
                            .mapToDouble(row -> row.get("value").asDouble())
                            .max()
                            .orElseThrow(),
                    1e-9);
        }
    }

    @Test
    void aLatinHypercubeHasOnePointInEachPartOfEveryRange() throws IOException {
        write(
                "sweep: {method: latin-hypercube, points: 8, metrics: [value], factors: [{key: economy.x, from: 0, to: 0.8}, {key: warm_up, from: 1 s, to: 256 s, scale: log}]}");

        user.omerta(0, "sweep ~/f.yaml");

        List<Integer> parts = IntStream.range(0, 8).boxed().toList();
        assertEquals(
                parts,
                table("points").stream()
                        .map(row -> (int) (row.get("economy.x").asDouble() * 10))
                        .sorted()
                        .toList());
        assertEquals(
                parts,
                table("points").stream()
                        .map(row -> Math.getExponent(row.get("warm_up (s)").asDouble()))
                        .sorted()
                        .toList());
        assertEquals("economy.x", table("indices").getFirst().get("factor").asText());
        assertEquals(1, table("indices").getFirst().get("value").asDouble(), 1e-9);
        assertTrue(table("indices").getFirst().get("low").asDouble() < 0.9, "eight points give no certainty");
    }

    @ParameterizedTest
    @CsvSource({"4, true", "5, false"})
    void aLatinHypercubeSaysWhyItHasNoCorrelation(int points, boolean isMissing) throws IOException {
        write("sweep: {metrics: [value], " + CUBE + "}");

        user.omerta(0, "sweep ~/f.yaml", "sweep.points=" + points);

        assertEquals(isMissing, table("indices").getFirst().get("value").isNull());
        assertEquals(isMissing, user.read("out/latest/index.html").contains("or with fewer than 5 points"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"values: [1, 5]", "values: [1, 3, 5]", "from: 1, to: 5, whole: true", "from: 1, to: 5"})
    void morrisGivesTheEffectOfTheWholeRangeHoweverItIsWritten(String values) throws IOException {
        write("sweep: {method: morris, trajectories: 4, metrics: [sum], factors: [{key: economy.x, " + values + "}]}");

        user.omerta(0, "sweep ~/f.yaml");

        assertEquals(3, table("indices").size());
        for (JsonNode row : table("indices")) {
            assertEquals(
                    row.get("measure").asText().equals("sigma") ? 0 : 4,
                    row.get("value").asDouble(),
                    1e-4);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {GRID, CUBE, MORRIS, SOBOL})
    void variantsCrossWithEveryDesignInPairsAndShardsGiveTheSame(String design) throws IOException {
        write(VARIANTS + "sweep: {metrics: [value], " + design + "}");

        user.omerta(0, "sweep ~/f.yaml", "economy.noise=0.5");

        List<JsonNode> differences = table("differences");
        for (JsonNode row : differences) { // the noise cancels only if the seeds are paired
            assertEquals(
                    2 * Math.pow(Math.sin(row.get("economy.y").asDouble()), 2),
                    row.get("value").asDouble(),
                    1e-9);
        }
        List<String> outputs = outputs();
        assertEquals(1 + differences.size() * 4, outputs.size());
        assertTrue(outputs.getFirst().endsWith(",value,sum"), "also the metric that is not listed");
        assertEquals(
                design.equals(GRID) ? 0 : 1,
                table("indices").stream()
                        .filter(row -> row.get("baseline").asText().equals("seven"))
                        .limit(1)
                        .count());

        user.omerta(0, "sweep ~/f.yaml --shard 1/2 --and-others", "economy.noise=0.5");
        Path parts;
        try (var folders = Files.newDirectoryStream(user.folder().resolve("out/f-sweep"), "parts-*")) {
            parts = folders.iterator().next();
        }
        user.omerta(0, "merge " + parts + " --out ~/merged --no-pictures");
        assertEquals(user.read("out/latest/differences.csv"), user.read("merged/latest/differences.csv"));

        user.omerta(0, "sweep ~/f.yaml --variant nine", "economy.noise=0.5");
        assertEquals(
                outputs.stream()
                        .filter(row -> row.contains(",nine,"))
                        .map(row -> row.replace(",nine,", ",,"))
                        .toList(),
                outputs().stream().skip(1).toList());
    }

    @Test
    void aVariantThatOverridesAnAxisIsNamed() throws IOException {
        write(VARIANTS + "sweep: {axes: [{key: economy.a, values: [1, 2]}]}");

        assertSays(user.omerta(0, "sweep ~/f.yaml", "economy.y=1"), "does not vary economy.a in nine");
        assertSays(user.omerta(3, "sweep ~/f.yaml --variant nine"), "does not vary economy.a in nine");
    }

    @Test
    void impossiblePointsAreListedAndLeftOut() throws IOException {
        write("sweep: {metrics: [sum], axes: [{key: economy.x, values: [6, 1]}, {key: economy.y, values: [2, 5, 3]}]}");

        assertSays(user.omerta(0, "validate ~/f.yaml"), "1 of 6 points are impossible");
        assertSays(user.omerta(0, "sweep ~/f.yaml"), "Impossible points");

        assertEquals(
                "economy.x,economy.y,reason\n6,5,economy: x and y add up to more than 10",
                user.read("out/latest/impossible.csv").strip().replace("\r", ""));
        assertEquals(
                List.of(8, 9, 3, 6, 4),
                table("points").stream().map(row -> row.get("value").asInt()).toList());
        Chart.Lines lines = (Chart.Lines)
                RunReport.read(user.folder().resolve("out/latest")).charts().getFirst();
        assertArrayEquals(new double[] {6, Double.NaN}, lines.series().get(1).y());
        assertArrayEquals(new double[] {4, 9}, lines.series().get(2).y());
    }

    @Test
    void methodsLeaveImpossiblePointsOutExceptSobolsWhichNeedsThemAll() throws IOException {
        write(
                "sweep: {method: morris, metrics: [sum], factors: [{key: economy.x, from: 0, to: 6}, {key: economy.y, from: 0, to: 6}]}");

        user.omerta(0, "sweep ~/f.yaml");

        assertFalse(table("impossible").isEmpty());
        table("indices").stream()
                .filter(row -> row.get("measure").asText().equals("mu"))
                .forEach(row -> assertEquals(6, row.get("value").asDouble(), 1e-9));
        user.omerta(0, "sweep ~/f.yaml", "sweep.method=latin-hypercube", "sweep.factors[0].from=4");
        assertEquals(20, table("impossible").size() + table("points").size());
        assertEquals(
                table("points").size(),
                table("indices").getFirst().get("points").asInt());
        assertSays(user.read("out/latest/index.html"), "from " + table("points").size() + " of 20 points");
        assertFalse(table("impossible").isEmpty());
        assertSays(user.omerta(3, "sweep ~/f.yaml", "sweep.method=sobol"), "Sobol indices need every point");
        assertSays(user.omerta(3, "sweep ~/f.yaml", "sweep.factors[0].key=economy.ex"), "unknown key \"ex\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {GRID, CUBE, MORRIS, SOBOL})
    void moreReplicationsReuseTheFinishedOnes(String design) throws IOException {
        write(VARIANTS + "sweep: {metrics: [value], " + design + "}");
        int seven = started("sweep ~/f.yaml --replications 7");
        int eighth = started("sweep ~/f.yaml --replications 8");
        String reused = user.read("out/latest/metrics.csv") + user.read("out/latest/trace.sha256");
        int ofAnotherModel = started("sweep ~/f.yaml --replications 8 --set economy.z=1");

        Files.move(user.folder().resolve("out"), user.folder().resolve("earlier"));
        int eight = started("sweep ~/f.yaml --replications 8");

        // Each command also starts some models to learn their metrics, which the differences leave out.
        assertTrue(eight > seven);
        assertEquals(7 * (eight - seven), eight - eighth);
        assertEquals(eight, ofAnotherModel);
        assertEquals(user.read("out/latest/metrics.csv") + user.read("out/latest/trace.sha256"), reused);
    }

    @Test
    void aValueThatContradictsARuleIsLeftOutAndAMalformedOneRefused() throws IOException {
        user.write("f.yaml", """
                schema_version: 3
                economy: {type: nodes, days: 3, groups: [{name: all, count: 4, buys: {per_day: 1}, sells: {}}]}
                sweep: {axes: [{key: rules.risk_period, values: [7 d, 30 d, 60 d]}]}
                """);

        assertSays(user.omerta(0, "validate ~/f.yaml"), "1 of 3 points are impossible");
        assertSays(
                user.omerta(
                        0,
                        "validate ~/f.yaml",
                        "sweep.axes[0].key=rules.risk_release",
                        "variants=[{name: short, set: {rules.risk_period: 20 d}}]"),
                "2 of 3 points are impossible");
        assertSays(user.omerta(3, "validate ~/f.yaml", "sweep.axes[0].values[0]=7 cr"), "rules.risk_period");
    }

    @Test
    void aRangeOfACountIsToldToBeWhole() throws IOException {
        write("sweep: {method: latin-hypercube, factors: [{key: seed, from: 1, to: 9}]}");

        assertSays(user.omerta(3, "validate ~/f.yaml"), "whole: true");
    }

    @Test
    void aKeyInsideADefaultObjectKeepsItsType() throws IOException {
        user.write("f.yaml", """
                schema_version: 3
                replications: 1
                economy: {type: nodes, days: 3, groups: [{name: all, count: 4, buys: {per_day: 1}, sells: {}}]}
                sweep: {metrics: [money.issued], axes: [{key: economy.supply.grant, values: [20, 40], unit: cr}]}
                """);

        assertSays(
                user.omerta(0, "validate ~/f.yaml --show-config", "economy.groups[0].decides.pricing=fixed"),
                "pricing: fixed");
        user.omerta(0, "sweep ~/f.yaml");

        assertEquals(
                List.of(80, 160),
                table("points").stream()
                        .filter(row -> row.get("metric").asText().equals("money.issued"))
                        .map(row -> row.get("value").asInt())
                        .toList());
    }

    private int started(String command) {
        System.setProperty(RUNS, "");
        user.omerta(0, command, "economy.noise=0.5");
        return System.getProperty(RUNS).length();
    }

    private static void assertWithin(double known, JsonNode row, double widest) {
        double low = row.get("low").asDouble();
        double high = row.get("high").asDouble();
        assertTrue(low <= known && known <= high && high - low < widest, known + " and " + row);
    }

    private void write(String more) throws IOException {
        user.write(
                "f.yaml",
                "schema_version: 3\nreplications: 2\nplugins: [Ishigami.java]\neconomy: {type: ishigami}\n" + more);
    }

    private JsonNode summary() throws IOException {
        return new JsonMapper().readTree(user.read("out/latest/summary.json"));
    }

    private List<JsonNode> table(String name) throws IOException {
        JsonNode rows = summary().path("tables").path(name);
        return IntStream.range(0, rows.size()).mapToObj(rows::get).toList();
    }

    private List<String> outputs() throws IOException {
        try (InputStream rows =
                new GZIPInputStream(Files.newInputStream(user.folder().resolve("out/latest/outputs.csv.gz")))) {
            return new String(rows.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }
}
