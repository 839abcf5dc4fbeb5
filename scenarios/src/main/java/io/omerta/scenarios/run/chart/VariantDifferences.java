package io.omerta.scenarios.run.chart;

import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.model.Comparison;
import io.omerta.sim.record.DataTable;
import io.omerta.sim.record.Estimate;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.Table;
import io.omerta.sim.stats.HolmCorrection;
import io.omerta.sim.stats.PairedComparison;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Differences of variants to one of them, replication by replication. */
public final class VariantDifferences {
    public static final String TABLE = "differences";

    /** The column of a sweep's table that names the point. */
    public static final String PLACE = "at";

    /** The columns for programs, after those of a point. */
    private static final List<String> COLUMNS = List.of(
            "metric", "unit", "variant", "baseline", "value", "low", "high", "pairs", "p", "p_holm", "variance_ratio");

    /**
     * @param replications of the variant that has more, observed or not
     * @param unfinished of the variant that leaves more cases out
     */
    private record Row(
            Place place,
            Metric metric,
            String variant,
            PairedComparison comparison,
            int replications,
            double unfinished) {}

    /**
     * Variants that were run with the same seeds and settings.
     *
     * @param name of the point of a sweep; "" for a run
     * @param columns what tells it from other points, for programs
     * @param metrics of each variant, by name; both in order
     */
    public record Place(String name, Map<String, Object> columns, Map<String, Map<String, Metric>> metrics) {}

    private VariantDifferences() {}

    /**
     * Compares variants that were run with the same seeds. Where one had more replications than the other, the ones that both
     * had are compared.
     *
     * @param metrics of each variant, by name; both in order
     * @param level confidence level of the intervals, in (0, 1)
     * @return the table; none if the baseline is not among the variants, as after an interruption
     */
    public static List<Table> of(Comparison comparison, Map<String, Map<String, Metric>> metrics, double level) {
        return at(comparison, List.of(new Place("", Map.of(), metrics)), level);
    }

    /** The same at the points of a sweep, whose tests are one family. */
    public static List<Table> at(Comparison comparison, List<Place> places, double level) {
        List<Row> rows = places.stream()
                .flatMap(place -> rows(comparison, place, level).stream())
                .toList();
        return rows.isEmpty() ? List.of() : List.of(table(comparison.baseline(), rows));
    }

    private static List<Row> rows(Comparison comparison, Place place, double level) {
        Map<String, Map<String, Metric>> metrics = place.metrics();
        Map<String, Metric> baseline = metrics.getOrDefault(comparison.baseline(), Map.of());
        List<Row> rows = new ArrayList<>();
        Collection<String> names = comparison.metrics().isEmpty() ? baseline.keySet() : comparison.metrics();
        for (String name : names) {
            Metric reference = baseline.get(name);
            if (reference == null) {
                continue;
            }
            metrics.forEach((variant, own) -> {
                Metric metric = own.get(name);
                if (metric != null && !variant.equals(comparison.baseline())) {
                    int most = Math.max(
                            metric.perReplication().size(),
                            reference.perReplication().size());
                    double unfinished = Math.max(metric.meanUnfinished(), reference.meanUnfinished());
                    rows.add(new Row(place, metric, variant, compared(metric, reference, level), most, unfinished));
                }
            });
        }
        return rows;
    }

    /** One metric less the same of another variant, replication by replication. */
    public static Metric difference(Metric metric, Metric less, double level) {
        int pairs = pairs(metric, less);
        List<Double> differences = new ArrayList<>();
        List<Double> unfinished = new ArrayList<>();
        for (int i = 0; i < pairs; i++) {
            unfinished.add(Math.max(metric.unfinishedIn(i), less.unfinishedIn(i)));
            differences.add(
                    metric.perReplication().get(i) - less.perReplication().get(i));
        }
        return new Metric(
                metric.name(),
                metric.label(),
                metric.unit(),
                differences,
                compared(metric, less, level).difference(),
                unfinished);
    }

    private static PairedComparison compared(Metric metric, Metric reference, double level) {
        int pairs = pairs(metric, reference);
        return PairedComparison.of(values(metric, pairs), values(reference, pairs), level);
    }

    private static int pairs(Metric one, Metric two) {
        return Math.min(one.perReplication().size(), two.perReplication().size());
    }

    private static double[] values(Metric metric, int count) {
        return metric.perReplication().stream()
                .limit(count)
                .mapToDouble(Double::doubleValue)
                .toArray();
    }

    private static Table table(String baseline, List<Row> rows) {
        double[] adjusted = HolmCorrection.adjusted(
                rows.stream().mapToDouble(row -> row.comparison().pValue()).toArray());
        boolean hasPoints = !rows.get(0).place().name().isEmpty();
        List<List<String>> cells = new ArrayList<>();
        List<Map<String, Object>> data = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            Row row = rows.get(i);
            data.add(data(row, baseline, adjusted[i]));
            cells.add(from(
                    hasPoints,
                    row.place().name(),
                    row.metric().name()
                            + (row.metric().unit().isEmpty()
                                    ? ""
                                    : " (" + row.metric().unit() + ")"),
                    row.variant(),
                    difference(row),
                    probability(adjusted[i]),
                    number(row.comparison().varianceRatio())));
        }
        return new Table(
                        TABLE,
                        "Differences from " + baseline,
                        "Each variant minus " + baseline
                                + ", paired by seed: the mean difference and the half-width of its confidence interval. p is"
                                + " from a paired t test (a sign test where all differences are equal), Holm-adjusted for this"
                                + " table of " + rows.size()
                                + ", so a threshold of 0.05 keeps the family-wise error rate at or below 0.05. The variance"
                                + " ratio compares the variance of the paired difference with that under independent seeds.",
                        from(hasPoints, PLACE, "metric", "variant", "difference", "p (Holm)", "variance ratio"),
                        cells)
                .with(DataTable.of(TABLE, data));
    }

    private static List<String> from(boolean first, String... cells) {
        return List.of(cells).subList(first ? 0 : 1, cells.length);
    }

    private static Map<String, Object> data(Row row, String baseline, double adjusted) {
        Estimate difference = row.comparison().difference();
        List<Object> cells = List.of(
                row.metric().name(),
                row.metric().unit(),
                row.variant(),
                baseline,
                difference.value(),
                difference.low(),
                difference.high(),
                difference.count(),
                row.comparison().pValue(),
                adjusted,
                row.comparison().varianceRatio());
        Map<String, Object> data = new LinkedHashMap<>(row.place().columns());
        for (int i = 0; i < cells.size(); i++) {
            data.put(COLUMNS.get(i), cells.get(i));
        }
        return data;
    }

    /** A mean of those replications alone that both variants had, and in which both observed something, says so. */
    private static String difference(Row row) {
        Estimate difference = row.comparison().difference();
        return NumberText.estimate(difference)
                + NumberText.among(difference.count(), row.replications(), row.unfinished());
    }

    private static String probability(double p) {
        return p < 1e-4 ? "< 0.0001" : number(p);
    }

    private static String number(double value) {
        return Double.isNaN(value) ? NumberText.NOT_OBSERVED : NumberText.significant(value, 2);
    }
}
