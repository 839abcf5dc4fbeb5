package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.reports.answer.Answer;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.chart.ModelHighlights;
import io.omerta.scenarios.sweep.SweepReport;
import io.omerta.sim.kernel.Trace;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Coverage;
import io.omerta.sim.study.ReplicationFindings;
import io.omerta.sim.study.Study;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HeadlinesTest {
    private static final double NONE = Double.NaN;

    private static ReplicationFindings replication(double millis, Highlights highlights) {
        return new ReplicationFindings(
                new RunResult.ReplicationTrace(0, 1, 1, ""),
                new Trace.Marks(1024, new long[0]),
                List.of(new Observation("gossip.t50", "delay", "ms", millis)),
                List.of(),
                List.of(),
                Coverage.NONE,
                List.of(),
                "",
                highlights,
                List.of());
    }

    static RunResult result(double... millis) {
        return new Study(
                        Arrays.stream(millis)
                                .mapToObj(each -> replication(each, Highlights.NONE))
                                .toList(),
                        0.95)
                .result("point", "A point", 1);
    }

    @Test
    void aSweepNamesItsOptimumAndItsGaps() {
        Scenario scenario =
                Runs.scenario(Runs.GOSSIP + "sweep: {axes: [{key: workload.fanout, values: [1, 2, 3, 4, 5]}]}");
        SortedMap<Integer, RunResult> points = new TreeMap<>();
        List.of(result(NONE, NONE), result(90, NONE), result(40, NONE), result(10, 10), result(30, 30))
                .forEach(point -> points.put(points.size(), point));

        assertEquals(
                "Delay: lowest 10 ms at workload.fanout = 4; highest 90 ms (in 1 of 2) at workload.fanout = 2;"
                        + " partly observed at workload.fanout = 3 (in 1 of 2); not observed at workload.fanout = 1.",
                Answer.of(SweepReport.of(
                                scenario,
                                Objects.requireNonNull(scenario.sweep()),
                                points,
                                result(1).manifest()))
                        .sentence());
    }

    @Test
    void aModelsHeadlineKeepsWhatWasObservedAndYieldsToAViolation() {
        String answer = "half have it after {gossip.t50}; all after {gossip.t100}";
        Highlights.Stretch planned = new Highlights.Stretch("price cut", 5, 6);
        Map<String, List<ReplicationFindings>> findings = Map.of(
                "",
                List.of(
                        replication(
                                7,
                                new Highlights(
                                        answer,
                                        List.of("spread"),
                                        List.of(planned, new Highlights.Stretch("by chance", 1, 2)))),
                        replication(7, new Highlights(answer, List.of("spread"), List.of(planned)))));
        List<Metric> metrics = result(7, 7).metrics();
        Verdict violated = new Verdict("safe", "always", "it is safe", Outcome.VIOLATED, "", "", "");

        assertEquals(
                new Highlights("Half have it after 7 ms.", List.of("spread"), List.of(planned)),
                ModelHighlights.added(Highlights.NONE, findings, metrics, List.of()));
        assertEquals(
                "",
                ModelHighlights.added(Highlights.NONE, findings, metrics, List.of(violated))
                        .answer());
    }

    @Test
    void ofEachVariantTheFirstReplicationWithALossNamesIt() {
        Highlights loss = new Highlights("", List.of(), List.of(), List.of("a lost 1 cr to b"));
        Map<String, List<ReplicationFindings>> findings = Map.of(
                "safe", List.of(replication(1, Highlights.NONE)),
                "split", List.of(replication(1, loss), replication(1, Highlights.NONE)));

        assertEquals(
                List.of("In split, replication 0 (1 of 2 have a loss): a lost 1 cr to b."),
                ModelHighlights.added(new Highlights(List.of("gossip.t50"), List.of()), findings, List.of(), List.of())
                        .losses());
    }
}
