package io.omerta.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.SmallScenario;
import io.omerta.cli.Transcript;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Sweep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SweepCommandTest {
    private static final String SWEEP = SmallScenario.GOSSIP
            + """
            sweep:
              axes:
                - {key: workload.fanout, from: 2, to: 4, steps: 3}
                - {key: workload.interval, values: [4 s, 8 s]}
              metrics: [gossip.t50]
            """;

    private static final String SCREENING = SmallScenario.GOSSIP
            + """
            sweep:
              method: morris
              trajectories: 3
              metrics: [gossip.t50]
              factors:
                - {key: workload.messages, from: 3, to: 4, whole: true}
                - {key: workload.fanout, from: 2, to: 12, whole: true}
            """;

    @TempDir
    private Path folder;

    private final Transcript transcript = Transcript.ofFiles();

    @Test
    void everyCombinationIsAPointTheLastAxisVaryingFastest() {
        Sweep sweep = ScenarioLoader.load(write(SWEEP), List.of()).sweep();

        assertEquals(6, sweep.points().size());
        assertEquals(
                "workload.fanout=2, workload.interval=8 s",
                sweep.points().get(1).name());
        assertEquals(
                "workload.fanout=3, workload.interval=4 s",
                sweep.points().get(2).name());
        assertEquals(List.of(1, 0), List.of(sweep.positions(2)[0], sweep.positions(2)[1]));
    }

    @Test
    void aRunSaysThatItLeavesTheSweepOut() {
        Omerta.run(transcript.terminal(), "run", write(SWEEP).toString(), "--replications=1", "--out=" + folder);

        assertTrue(transcript.err().contains("without its sweep"), transcript.err());
    }

    @Test
    void aSweepWritesATableAndChartsAndEndsWithZero() {
        assertEquals(0, sweep(SWEEP), transcript.err());

        String out = transcript.out();
        assertTrue(out.startsWith("small-sweep: held, 12 replications, "), out);
        assertEquals(3, out.lines().filter(line -> line.contains(" 8 s ")).count(), out);
        assertFalse(Files.exists(folder.resolve("out/latest/charts/gossip.t50-map.svg")), "a map is drawn on request");
        assertTrue(Files.isRegularFile(folder.resolve("out/latest/charts/gossip.t50-lines.svg")), out);
    }

    @Test
    void aSweepThatWasBrokenOffRunsWhatIsMissing() throws IOException {
        assertEquals(0, sweep(SWEEP), transcript.err());
        List<Path> runs = runs();
        Files.delete(runs.get(0).resolve("index.html"));
        long kept = Files.getLastModifiedTime(runs.get(1).resolve("index.html")).toMillis();

        assertEquals(0, sweep(SWEEP), transcript.err());

        assertTrue(Files.isRegularFile(runs.get(0).resolve("index.html")));
        assertEquals(
                kept,
                Files.getLastModifiedTime(runs.get(1).resolve("index.html")).toMillis());
        assertTrue(transcript.err().contains("5 of 6 points were not run again"), transcript.err());
    }

    @Test
    void aScreeningRanksTheFactorsAndFindsTheOneWithoutEffect() {
        assertEquals(0, sweep(SCREENING), transcript.err());

        List<String> factors = transcript
                .out()
                .lines()
                .filter(line -> line.startsWith("  workload."))
                .toList();
        assertEquals(2, factors.size(), transcript.out());
        assertTrue(factors.get(0).startsWith("  workload.fanout"), transcript.out());
        assertTrue(Files.isRegularFile(folder.resolve("out/latest/charts/morris-gossip.t50.svg")));
    }

    @Test
    void aDesignTellsWhereItTakesChanceForAFactor() {
        String idle = SCREENING.replace("workload.fanout, from: 2, to: 12", "network.nodes, from: 60, to: 66");
        assertEquals(2, sweep(idle), transcript.err());
        assertTrue(transcript.out().contains("sampling noise, which is attributed to the factors"), transcript.out());
    }

    @Test
    void sobolIndicesHaveIntervals() {
        String sobol = SCREENING.replace("method: morris", "method: sobol").replace("trajectories: 3", "rows: 4");
        assertEquals(2, sweep(sobol), transcript.err());
        assertTrue(transcript.out().contains("is sampling noise"), transcript.out());

        assertTrue(transcript.out().contains("first order"), transcript.out());
        assertTrue(Files.isRegularFile(folder.resolve("out/latest/charts/sobol-gossip.t50.svg")));
    }

    @Test
    void aScenarioWithoutASweepIsRefused() {
        assertEquals(3, sweep(SmallScenario.GOSSIP));
        assertTrue(transcript.err().contains("has no sweep"), transcript.err());
    }

    @Test
    void anAxisNeedsValuesOrARange() {
        assertEquals(3, sweep(SWEEP.replace("from: 2, to: 4, steps: 3", "from: 2, to: 4")));
        assertTrue(transcript.err().contains("needs either values, or from, to and steps"), transcript.err());
    }

    @Test
    void aValueThatTheSettingCannotHaveIsRefusedBeforeAnythingRuns() {
        assertEquals(3, sweep(SWEEP.replace("steps: 3", "steps: 4")));
        assertTrue(transcript.err().contains("workload.fanout must be"), transcript.err());
        assertTrue(Files.notExists(folder.resolve("out")));
    }

    @Test
    void aPointThatLacksAnExpectedMetricIsRefusedBeforeAnythingRuns() {
        String text = SmallScenario.GOSSIP
                + """
                expect: [{id: quick, metric: gossip.t50, at_most: 10 s}]
                sweep: {axes: [{key: workload.type, values: [gossip, ping]}]}
                """;

        assertEquals(3, sweep(text));
        assertTrue(transcript.err().contains("at the point workload.type=ping of the sweep"), transcript.err());
        assertTrue(Files.notExists(folder.resolve("out")));
        assertEquals(
                3, Omerta.run(transcript.terminal(), "validate", write(text).toString()));
    }

    private List<Path> runs() throws IOException {
        try (var runs = Files.list(folder.resolve("out/small"))) {
            return runs.sorted().toList();
        }
    }

    private Path write(String text) {
        return SmallScenario.write(folder, "small.yaml", text);
    }

    private int sweep(String text) {
        return Omerta.run(
                transcript.terminal(),
                "sweep",
                write(text).toString(),
                "--threads",
                "1",
                "--out",
                folder.resolve("out").toString());
    }

    @Test
    void chartsUseTheLabelsOfAxesAndMarkTheMeasuredPoints() throws IOException {
        assertEquals(
                0,
                sweep(SWEEP.replace("steps: 3", "steps: 3, label: peers <told>")
                        .replace("interval, values: [4 s, 8 s]", "messages, values: [1, 5], label: rumours")),
                transcript.err());

        String svg = Files.readString(folder.resolve("out/latest/charts/gossip.t50-lines.svg"));
        assertTrue(svg.contains("by peers &lt;told&gt;") && svg.contains("rumours = 5"), svg);
        assertFalse(svg.contains("workload."), svg);
        assertEquals(
                6,
                Stream.of(svg.split("<"))
                        .filter(tag -> tag.startsWith("path") && tag.contains(" C") && tag.contains("stroke=\"none\""))
                        .count(),
                "filled circles");
        assertTrue(Files.readString(folder.resolve("out/latest/metrics.csv")).contains("workload.fanout"));
    }

    @Test
    void aSweepThatRanWithoutPicturesGetsThemWithoutRunningItsPointsAgain() throws IOException {
        String two =
                SmallScenario.GOSSIP + "sweep: {axes: [{key: workload.fanout, values: [2, 3]}], metrics: [gossip.t50]}";
        assertEquals(
                0,
                Omerta.run(
                        transcript.terminal(),
                        "sweep",
                        write(two).toString(),
                        "--no-pictures",
                        "--out=" + folder.resolve("out")));
        assertFalse(Files.exists(folder.resolve("out/latest/charts")));
        assertFalse(Files.exists(runs().get(0).resolve("charts")));
        assertTrue(Files.readString(folder.resolve("out/latest/index.html")).contains("\"marked\":true"));

        assertEquals(0, sweep(two), transcript.err());

        assertTrue(transcript.err().contains("2 of 2 points were not run again"), transcript.err());
        assertTrue(Files.isRegularFile(folder.resolve("out/latest/charts/gossip.t50-lines.png")));
    }
}
