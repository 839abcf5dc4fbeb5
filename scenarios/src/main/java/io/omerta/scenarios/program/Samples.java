package io.omerta.scenarios.program;

import io.omerta.sim.record.Chart;
import io.omerta.sim.record.MetricKind;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.stats.EmpiricalDistribution;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.CurvePanel;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.Records;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The values that a program reports for one metric in one replication. */
final class Samples {
    /** Rows of all replications stay in memory until the run is written. */
    private static final int ROWS_MAX = 100_000;

    private static final List<Integer> PERCENTILES = List.of(50, 95, 99);

    private final String name;
    private final String unit;
    private final List<double[]> rows = new ArrayList<>();
    private double[] values = new double[16];
    private int count;

    Samples(String name, String unit) {
        this.name = name;
        this.unit = unit;
    }

    /** @param node negative at the end of the run */
    void add(long nanos, int node, double value) {
        if (count == values.length) {
            values = Arrays.copyOf(values, 2 * count);
        }
        values[count++] = value;
        if (count <= ROWS_MAX) {
            rows.add(new double[] {nanos / 1e9, node < 0 ? Double.NaN : node, value});
        }
    }

    void clear() {
        count = 0;
        rows.clear();
    }

    String metric() {
        return ProgramSpec.TYPE + "." + name;
    }

    String label() {
        return name.replace('_', ' ');
    }

    /** @param isComplete false if the program failed, so that its count is unknown */
    List<Observation> observations(boolean isComplete) {
        EmpiricalDistribution distribution = distribution();
        List<Observation> all = new ArrayList<>();
        all.add(amount("", "mean", Arrays.stream(values, 0, count).reduce(0, Double::sum) / count));
        all.add(Observation.count(metric() + ".count", label() + ", samples", isComplete ? count : Double.NaN));
        PERCENTILES.forEach(p -> all.add(amount(".p" + p, p + "th percentile", distribution.quantile(p / 100.0))));
        all.add(amount(".max", "maximum", distribution.quantile(1)));
        return all;
    }

    /** Not a share even in percent, since a program's values need not lie between 0 and 100. */
    private Observation amount(String suffix, String statistic, double value) {
        return new Observation(metric() + suffix, label() + ", " + statistic, unit, value).as(MetricKind.ofUnit(""));
    }

    private EmpiricalDistribution distribution() {
        return EmpiricalDistribution.of(Arrays.copyOf(values, count));
    }

    /** The quantile function; none for a single value. */
    Stream<Panel> panel() {
        if (count < 2) {
            return Stream.empty();
        }
        EmpiricalDistribution distribution = distribution();
        double[] percentiles = IntStream.rangeClosed(0, 100).asDoubleStream().toArray();
        double[] quantiles = Arrays.stream(percentiles)
                .map(p -> distribution.quantile(p / 100))
                .toArray();
        return Stream.of(new CurvePanel(
                "program-" + name.replace('_', '-'),
                "Distribution of " + label(),
                "Percentiles of the program's samples, averaged over replications.",
                Chart.Axis.linear("percentile", ""),
                Chart.Axis.linear(label(), unit),
                percentiles,
                List.of(new CurvePanel.Curve(label(), quantiles, false)),
                Double.NEGATIVE_INFINITY,
                Double.POSITIVE_INFINITY,
                false));
    }

    Records records() {
        return new Records("samples-" + name, List.of("time_s", "node", "value"), rows.toArray(double[][]::new));
    }

    Stream<Notice> notice() {
        return count <= ROWS_MAX
                ? Stream.empty()
                : Stream.of(Notice.warning(
                        WarningId.TABLE_TRUNCATED,
                        metric(),
                        "samples-" + name
                                + ".csv.gz has only the first 100,000 samples of a replication; the metrics use all"));
    }
}
