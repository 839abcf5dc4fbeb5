package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Sweep;
import io.omerta.scenarios.run.execute.ReplicationBatch;
import io.omerta.scenarios.search.ObjectiveValues;
import io.omerta.scenarios.search.SearchReport;
import io.omerta.scenarios.shard.ReplicationKey;
import io.omerta.scenarios.sweep.DesignPlan;
import io.omerta.scenarios.sweep.DesignRun;
import io.omerta.scenarios.sweep.SweepReport;
import io.omerta.sim.agents.search.Search;
import io.omerta.sim.agents.search.SearchMethod;
import io.omerta.sim.agents.search.SearchSpec;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.replication.CancellationToken;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sweeps and searches in which a metric has no value at some points: with few to tell, a rumour never reaches nine tenths. */
class StudiesWithGapsTest {
    private static final String RUMOUR = """
            schema_version: 1
            network: {preset: omerta, nodes: 30}
            workload: {type: gossip, messages: 1, fanout: 3}
            replications: 1
            """;

    private static final String ONE_REPLICATION =
            "sampling noise is attributed to the factors, and one replication cannot estimate"
                    + " it; use --replications 2 or more";

    @ParameterizedTest
    @CsvSource({"'sobol, rows: 8', it has no indices", "morris, use only the other points"})
    void aDesignWithPointsWithoutAValueIsInconclusive(String method, String consequence) {
        List<String> warnings = Runs.unmet(design(method, "gossip.t90")).stream()
                .filter(each -> !each.equals(ONE_REPLICATION))
                .toList();

        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.get(0).contains("gossip.t90 has no value at "), warnings.get(0));
        assertTrue(warnings.get(0).contains(consequence), warnings.get(0));
    }

    @Test
    void aDesignWhoseFaultNeverStrikesIsInconclusive() {
        RunResult design =
                design("morris", "network.sent", "faults=[{type: drop-message, at: 0 s, messages: [nothing]}]");

        assertTrue(Runs.unmet(design).toString().contains("faults[0]"), design.verdicts()::toString);
    }

    @Test
    void aDesignWithAnExpectationIsInconclusive() {
        RunResult plain = design("morris", "network.sent");
        assertEquals(List.of(ONE_REPLICATION), Runs.unmet(plain));
        assertEquals(List.of(), plain.warnings());
        RunResult expecting = design("morris", "network.sent", "expect=[{metric: network.sent, at_most: 5}]");
        assertTrue(Runs.unmet(expecting).toString().contains("checks no expectations"), expecting.verdicts()::toString);
    }

    @Test
    void aSweepShowsTheMetricsThatOnlyLaterPointsHave() {
        Scenario scenario = Runs.scenario(
                RUMOUR,
                "duration=1 h",
                "sweep={axes: [{key: workload, values: [{type: gossip, messages: 1}, {type: mempool}]}],"
                        + " metrics: [gossip.coverage, mempool.mined]}");
        Sweep sweep = Objects.requireNonNull(scenario.sweep());
        SortedMap<Integer, RunResult> points = Runs.points(sweep);

        List<String> columns = SweepReport.of(
                        scenario, sweep, points, points.get(0).manifest())
                .tables()
                .get(0)
                .columns();

        assertTrue(columns.containsAll(List.of("gossip.coverage", "mempool.mined")), columns::toString);
    }

    @Test
    void anInterruptedSweepShowsEachPointWithItsOwnSettings() {
        Scenario scenario = Runs.scenario(Runs.GOSSIP, "sweep={axes: [{key: workload.fanout, values: [2, 3, 4]}]}");
        Sweep sweep = Objects.requireNonNull(scenario.sweep());
        SortedMap<Integer, RunResult> points = Runs.points(sweep);
        RunResult.Manifest manifest = points.get(0).manifest();
        List<List<String>> all = SweepReport.of(scenario, sweep, points, manifest)
                .tables()
                .get(0)
                .rows();

        points.remove(1);
        RunResult result = SweepReport.of(scenario, sweep, points, manifest);

        assertEquals(RunResult.Completion.INTERRUPTED, result.completion());
        assertEquals(List.of(all.get(0), all.get(2)), result.tables().get(0).rows());
    }

    @ParameterizedTest
    @CsvSource({"0.05, NaN", "0.5, 7"})
    void aMinimisedMeanOfTheLuckyReplicationsRanksLast(double allowed, double ranked) {
        ObjectiveValues values = new ObjectiveValues(new SearchSpec(
                SearchMethod.BANDIT, List.of(), List.of(new SearchSpec.Objective("gossip.t50", false, allowed)), 3));

        assertEquals(List.of(ranked), values.add(HeadlinesTest.result(7, Double.NaN)));
    }

    @Test
    void aPointOfASearchWithoutAValueIsNeverAmongTheBest() {
        List<Search.Trial> trials = Stream.of(5.0, Double.NaN, 3.0)
                .map(value -> new Search.Trial(Map.of("key", value.toString()), List.of(value), 1))
                .toList();
        SearchSpec spec = new SearchSpec(
                SearchMethod.BANDIT, List.of(), List.of(new SearchSpec.Objective("gossip.t90", true)), 3);

        RunResult report = SearchReport.of(
                Runs.run(Runs.scenario(RUMOUR)).result(),
                spec,
                new Search.Found(trials, trials.get(0)),
                null,
                List.of(),
                List.of(),
                List.of());

        assertArrayEquals(
                new double[] {5, 5, 5},
                ((Chart.Lines) report.charts().get(0)).series().get(0).y());
        assertEquals(
                List.of("key=5.0", "key=3.0", "key=NaN"),
                report.tables().get(0).rows().stream().map(row -> row.get(0)).toList());
    }

    private static RunResult design(String method, String metric, String... overrides) {
        return design(Runs.scenario(
                RUMOUR + "sweep: {method: " + method + ", metrics: [" + metric + "],"
                        + " factors: [{key: workload.fanout, from: 1, to: 8, whole: true}]}\n",
                overrides));
    }

    static RunResult design(Scenario scenario) {
        Sweep sweep = Objects.requireNonNull(scenario.sweep());
        DesignPlan plan = new DesignPlan(scenario, sweep);
        RunContext context = Runs.context(new CancellationToken(), variant -> ScenarioReplication.UNWATCHED);
        Map<ReplicationKey, FoundReplication> found = new ConcurrentHashMap<>();
        ReplicationBatch.run(
                plan.size(), plan::task, context, (number, one) -> found.put(plan.key(number), plan.kept(one)));
        return DesignRun.of(
                        scenario,
                        sweep,
                        Objects.requireNonNull(sweep.sensitivity()),
                        (run, replication) -> found.get(new ReplicationKey(run, replication)),
                        0,
                        context)
                .result();
    }
}
