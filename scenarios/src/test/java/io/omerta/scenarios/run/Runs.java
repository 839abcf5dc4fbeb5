package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Sweep;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.replication.CancellationToken;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Small scenarios and what it takes to run them. */
public final class Runs {
    /** About six thousand events a replication: several marks, and quick. */
    public static final String GOSSIP =
            """
            schema_version: 1
            name: small-gossip
            replications: 2
            network: {preset: omerta, nodes: 60}
            workload: {type: gossip, messages: 20, interval: 1 s, fanout: 5}
            """;

    public static final String GOSSIP_VARIANTS = GOSSIP
            + """
            variants:
              - {name: fanout-3, set: {workload.fanout: 3}}
              - {name: fanout-4, set: {workload.fanout: 4}}
            """;

    private Runs() {}

    public static Scenario scenario(String text, String... overrides) {
        return ScenarioLoader.loadText("small.yaml", text, Path.of(""), List.of(overrides));
    }

    /** The estimates of a run by their names. */
    public static Map<String, Double> metrics(RunOutcome outcome) {
        Map<String, Double> seen = new TreeMap<>();
        outcome.result()
                .metrics()
                .forEach(metric -> seen.put(metric.name(), metric.estimate().value()));
        return seen;
    }

    public static Verdict verdict(RunOutcome outcome, String id) {
        return outcome.result().verdicts().stream()
                .filter(verdict -> verdict.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    /** Why a run was not the experiment that its scenario describes. */
    public static List<String> unmet(RunResult result) {
        return result.verdicts().stream()
                .filter(verdict -> verdict.outcome() == Outcome.INCONCLUSIVE
                        && verdict.id().matches("(.*/)?(run\\..*|attack\\.acted)"))
                .map(Verdict::measured)
                .toList();
    }

    /** The estimates of a scenario in which everything must hold. */
    public static Map<String, Double> metricsOfHeld(String text) {
        RunOutcome outcome = run(scenario(text));
        outcome.result()
                .verdicts()
                .forEach(verdict -> assertEquals(Outcome.HELD, verdict.outcome(), verdict::toString));
        return metrics(outcome);
    }

    public static RunOutcome run(Scenario scenario) {
        return run(scenario, new CancellationToken(), variant -> ScenarioReplication.UNWATCHED);
    }

    /** The results of all points, by number. */
    static SortedMap<Integer, RunResult> points(Sweep sweep) {
        SortedMap<Integer, RunResult> points = new TreeMap<>();
        sweep.points()
                .forEach(
                        point -> points.put(points.size(), run(point.scenario()).result()));
        return points;
    }

    public static RunOutcome run(Scenario scenario, CancellationToken cancellation, RunContext.TraceSinks traces) {
        return ScenarioRun.run(scenario, context(cancellation, traces));
    }

    static RunContext context(CancellationToken cancellation, RunContext.TraceSinks traces) {
        return new RunContext(
                1,
                new RunCommandLine(List.of("run", "small.yaml"), "small.yaml", "", List.of()),
                "unknown",
                false,
                Clock.fixed(Instant.EPOCH, ZoneOffset.UTC),
                (variant, completed, total, events) -> {},
                cancellation,
                traces);
    }
}
