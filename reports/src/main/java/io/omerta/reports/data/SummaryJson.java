package io.omerta.reports.data;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.record.DataTable;
import io.omerta.sim.record.Estimate;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.record.Warning;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code summary.json}: what a script wants to know of a run. Numbers that were not observed are null. Holds no clock
 * time, so that equal runs have equal summaries.
 */
public final class SummaryJson {
    private SummaryJson() {}

    /** @param replicationsEnded replications that ran to their end and are in the estimates */
    private record Summary(
            int schemaVersion,
            String scenario,
            String title,
            Outcome outcome,
            RunResult.Completion completion,
            long seed,
            int replications,
            int replicationsEnded,
            String traceSha256,
            String commit,
            boolean dirty,
            String replayCommand,
            List<Verdict> verdicts,
            List<Warning> warnings,
            List<MetricSummary> metrics,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, List<ObjectNode>> tables) {}

    private record MetricSummary(
            String name,
            String label,
            String unit,
            @Nullable Double value,
            @Nullable Double low,
            @Nullable Double high,
            double level,
            String method,
            long count,
            double unfinished) {}

    public static String text(RunResult result) {
        RunResult.Manifest manifest = result.manifest();
        return JsonFormat.text(new Summary(
                JsonFormat.SCHEMA_VERSION,
                result.scenario(),
                result.title(),
                result.outcome(),
                result.completion(),
                manifest.seed(),
                manifest.replications(),
                manifest.replicationTraces().size(),
                manifest.traceSha256(),
                manifest.commit(),
                manifest.dirty(),
                manifest.replayCommand(),
                result.verdicts(),
                result.identifiedWarnings(),
                result.metrics().stream().map(SummaryJson::summary).toList(),
                tables(result)));
    }

    private static Map<String, List<ObjectNode>> tables(RunResult result) {
        Map<String, List<ObjectNode>> tables = new LinkedHashMap<>();
        for (DataTable table : result.dataTables()) {
            tables.put(
                    table.name(),
                    table.rows().stream().map(cells -> row(table, cells)).toList());
        }
        return tables;
    }

    private static ObjectNode row(DataTable table, List<String> cells) {
        ObjectNode row = JsonNodeFactory.instance.objectNode();
        for (int i = 0; i < cells.size(); i++) {
            String column = table.columns().get(i);
            String cell = cells.get(i);
            if (cell.isEmpty()) {
                row.putNull(column);
            } else if (table.numeric().contains(column)) {
                row.set(column, DecimalNode.valueOf(new BigDecimal(cell)));
            } else {
                row.put(column, cell);
            }
        }
        return row;
    }

    private static MetricSummary summary(Metric metric) {
        Estimate estimate = metric.estimate();
        return new MetricSummary(
                metric.name(),
                metric.label(),
                metric.unit(),
                finite(estimate.value()),
                finite(estimate.low()),
                finite(estimate.high()),
                estimate.level(),
                estimate.method(),
                estimate.count(),
                metric.meanUnfinished());
    }

    private static @Nullable Double finite(double value) {
        return Double.isFinite(value) ? value : null;
    }
}
