package io.omerta.sim.study;

import io.omerta.sim.record.Chart;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.UnionSchema;
import io.omerta.sim.stats.Observation;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Charts of how metrics differ from one replication to the next, which means and intervals do not show. */
public final class MetricCharts implements ChartKinds {
    private static final Key<String> METRIC = metric("metric", "The metric whose values are shown.", "gossip.coverage");
    private static final Key<String> X = metric("x", "The metric on the x axis.", "network.sent");
    private static final Key<String> Y = metric("y", "The metric on the y axis.", "gossip.coverage");

    private static Key<String> metric(String name, String prose, String example) {
        return Key.required(name, TextSchema.free("name of a metric", example), prose);
    }

    @Override
    public List<UnionSchema.Kind<? extends ChartRecipe>> kinds() {
        return List.of(
                UnionSchema.Kind.of(
                        "distribution",
                        "The cumulative distribution of a metric over replications.",
                        List.of(METRIC),
                        fields -> new Distribution(fields.get(METRIC))),
                UnionSchema.Kind.of(
                        "scatter",
                        "One metric against another, a point for each replication.",
                        List.of(X, Y),
                        fields -> new Scatter(fields.get(X), fields.get(Y))));
    }

    private static Chart.Axis axis(Study study, String metric) {
        Observation first = study.observations(metric).get(0);
        return Chart.Axis.linear(first.label(), first.unit());
    }

    /** A replication without a value has no place on the axis, and makes the whole series partial. */
    private static Chart.Series series(String name, double[] x, double[] y, int observed, int all) {
        List<Chart.Partial> partial =
                observed == all ? List.of() : List.of(new Chart.Partial(0, x[0], x[x.length - 1], observed, all, 0));
        return new Chart.Series(name, x, y, new double[0], new double[0], false, partial);
    }

    /** The empirical distribution function of a metric over replications. */
    record Distribution(String metric) implements ChartRecipe {
        @Override
        public List<String> metrics() {
            return List.of(metric);
        }

        @Override
        public List<Chart> charts(Study study) {
            double[] sorted = study.observations(metric).stream()
                    .mapToDouble(Observation::value)
                    .filter(Double::isFinite)
                    .sorted()
                    .toArray();
            if (sorted.length == 0) {
                return List.of();
            }
            int all = study.observations(metric).size();
            double[] x = Arrays.stream(sorted).distinct().toArray();
            double[] share = Arrays.stream(x)
                    .map(value -> (double) Arrays.stream(sorted)
                                    .filter(each -> each <= value)
                                    .count()
                            / sorted.length)
                    .toArray();
            Chart.Axis axis = axis(study, metric);
            return List.of(new Chart.Lines(
                    "distribution-" + metric,
                    "Distribution: " + axis.label(),
                    "Share of replications at or below each value, among those that have a value.",
                    axis,
                    Chart.Axis.linear("replications", ""),
                    List.of(series(metric, x, share, sorted.length, all)),
                    true));
        }
    }

    /** A point for each replication. Gaps between them keep a line from being drawn. */
    record Scatter(String across, String up) implements ChartRecipe {
        /** Points above each other are drawn so far apart, of the whole width: abscissae of a line must rise. */
        private static final double TIE = 1e-6;

        @Override
        public List<String> metrics() {
            return List.of(across, up);
        }

        @Override
        public List<Chart> charts(Study study) {
            List<Observation> xs = study.observations(across);
            List<Observation> ys = study.observations(up);
            int[] order = IntStream.range(0, xs.size())
                    .boxed()
                    .filter(i -> Double.isFinite(xs.get(i).value())
                            && Double.isFinite(ys.get(i).value()))
                    .sorted(Comparator.comparingDouble(i -> xs.get(i).value()))
                    .mapToInt(Integer::intValue)
                    .toArray();
            if (order.length == 0) {
                return List.of();
            }
            double[] x = new double[2 * order.length - 1];
            double[] y = new double[x.length];
            Arrays.fill(y, Double.NaN);
            double apart = Math.max(
                            1e-9,
                            xs.get(order[order.length - 1]).value()
                                    - xs.get(order[0]).value())
                    * TIE;
            for (int i = 0; i < order.length; i++) {
                x[2 * i] = xs.get(order[i]).value();
                if (i > 0 && x[2 * i] <= x[2 * i - 2]) {
                    x[2 * i] = x[2 * i - 2] + apart;
                }
                y[2 * i] = ys.get(order[i]).value();
                if (i > 0) {
                    x[2 * i - 1] = (x[2 * i - 2] + x[2 * i]) / 2;
                }
            }
            Chart.Axis right = axis(study, across);
            Chart.Axis upward = axis(study, up);
            return List.of(new Chart.Lines(
                    "scatter-" + across + "-" + up,
                    upward.label() + " by " + right.label(),
                    "A point for each replication that has both values.",
                    right,
                    upward,
                    List.of(series("replications", x, y, order.length, xs.size())),
                    false));
        }
    }
}
