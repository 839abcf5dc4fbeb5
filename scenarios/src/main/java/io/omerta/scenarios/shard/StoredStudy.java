package io.omerta.scenarios.shard;

import io.omerta.scenarios.run.ReplicationRecord;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.execute.OutcomeAssembly;
import io.omerta.scenarios.run.folder.RunManifest;
import io.omerta.scenarios.run.folder.TraceHash;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.study.ReplicationFindings;
import io.omerta.sim.study.Study;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** The result of a study from its shards alone, for one whose model this program does not have. */
public final class StoredStudy {
    private static final double CONFIDENCE = 0.95;
    private static final int NAME_DIGITS = 8;

    private StoredStudy() {}

    /**
     * Shards name a variant or point only by a hash, so the metrics and verdicts of several have that before their names.
     *
     * @param reason why there is no model, as the beginning of a sentence
     */
    public static RunResult of(FoundParts parts, RunContext context, String reason) {
        long startedMillis = context.clock().millis();
        SortedMap<String, List<ReplicationFindings>> runs = parts.findings();
        List<ReplicationRecord> traces = new ArrayList<>();
        List<Metric> metrics = new ArrayList<>();
        List<Verdict> verdicts = new ArrayList<>();
        List<Chart> charts = new ArrayList<>();
        runs.forEach((hash, findings) -> {
            String run = runs.size() == 1 ? "" : "run-" + hash.substring(0, NAME_DIGITS);
            Study study = new Study(findings, CONFIDENCE);
            findings.forEach(found -> traces.add(new ReplicationRecord(run, found.trace(), found.marks())));
            study.metrics().forEach(metric -> metrics.add(OutcomeAssembly.named(run, metric)));
            study.verdicts(seed -> "").forEach(verdict -> verdicts.add(OutcomeAssembly.named(run, verdict)));
            charts.addAll(run.isEmpty() ? study.charts() : List.of());
        });
        StudyHeader header = parts.header();
        return new RunResult(
                header.study(),
                header.study(),
                reason
                        + ". These are the stored metrics and properties; the scenario's expectations and attack were not judged.",
                RunResult.Completion.COMPLETE,
                RunManifest.of(
                        traces.get(0).trace().seed(),
                        header.inputs(),
                        context,
                        startedMillis,
                        traces.size(),
                        header.commandLine(),
                        TraceHash.ofRun(traces),
                        traces.stream().map(ReplicationRecord::trace).toList()),
                "",
                verdicts,
                metrics,
                List.of(),
                charts,
                List.of());
    }
}
