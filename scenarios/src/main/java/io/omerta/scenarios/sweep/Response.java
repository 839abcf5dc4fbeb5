package io.omerta.scenarios.sweep;

import io.omerta.scenarios.model.Comparison;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.record.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What the factors of a design may explain: a metric of one variant, or its paired difference from that of another.
 *
 * @param variant "" if the scenario has none
 * @param baseline the variant that is subtracted, or ""
 * @param values by point and replication; NaN where nothing was observed
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Response(String metric, String variant, String baseline, double[][] values) {
    /**
     * Those of some metrics: of each variant, and of its difference from the baseline if the scenario compares them.
     *
     * @param cells all of the sweep
     */
    static List<Response> of(Scenario scenario, List<String> metrics, List<Cell> cells) {
        List<Response> responses = new ArrayList<>();
        Comparison comparison = scenario.comparison();
        for (String metric : metrics) {
            List<Response> own = Cell.variants(scenario).stream()
                    .map(variant -> of(metric, variant, cells))
                    .toList();
            responses.addAll(own);
            if (comparison != null
                    && (comparison.metrics().isEmpty() || comparison.metrics().contains(metric))) {
                Response baseline = of(metric, comparison.baseline(), cells);
                own.stream()
                        .filter(each -> !each.variant.equals(baseline.variant))
                        .forEach(each -> responses.add(each.less(baseline)));
            }
        }
        return responses;
    }

    private static Response of(String name, String variant, List<Cell> cells) {
        return new Response(
                name,
                variant,
                "",
                cells.stream()
                        .filter(cell -> cell.variant().equals(variant))
                        .map(cell -> {
                            Metric metric = cell.metrics().get(name);
                            return IntStream.range(0, cell.traces().size())
                                    .mapToDouble(i -> metric == null
                                            ? Double.NaN
                                            : metric.perReplication().get(i))
                                    .toArray();
                        })
                        .toArray(double[][]::new));
    }

    private Response less(Response other) {
        return new Response(
                metric,
                variant,
                other.variant,
                IntStream.range(0, values.length)
                        .mapToObj(point -> IntStream.range(
                                        0, Math.min(values[point].length, other.values[point].length))
                                .mapToDouble(i -> values[point][i] - other.values[point][i])
                                .toArray())
                        .toArray(double[][]::new));
    }

    /** For people. */
    String name() {
        return metric
                + (variant.isEmpty() ? "" : " (" + variant + (baseline.isEmpty() ? "" : " minus " + baseline) + ")");
    }

    /** For the names of tables and charts. */
    String id() {
        return metric + (variant.isEmpty() ? "" : "-" + variant) + (baseline.isEmpty() ? "" : "-minus-" + baseline);
    }

    /** The mean over replications at each point; NaN where one of them observed nothing, or nothing finite. */
    double[] means() {
        double[] means = new double[values.length];
        for (int point = 0; point < means.length; point++) {
            for (double value : values[point]) {
                means[point] += Double.isFinite(value) ? value / values[point].length : Double.NaN;
            }
        }
        return means;
    }
}
