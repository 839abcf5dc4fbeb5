package io.omerta.sim.study;

import io.omerta.sim.record.Chart;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Amounts by time bucket, stacked by series; drawn as a rate: the amounts of all replications over the time for which they were
 * observed. Replications may have buckets of different widths, as long as each width is a power of two times the narrowest. Series
 * are matched by name; one that a replication lacks has no amounts there.
 *
 * @param perSeconds the amount is drawn as a rate per this many seconds
 * @param bucketNanos width of a bucket, nanoseconds; the first begins at time 0
 * @param amounts {@code amounts[series][bucket]}
 * @param fromNanos when observing began, such as at the end of a warm-up
 * @param untilNanos when it ended; a replication says nothing of the time before and after
 */
public record TimelinePanel(
        String id,
        String title,
        String caption,
        Chart.Axis y,
        double perSeconds,
        List<String> series,
        long bucketNanos,
        double[][] amounts,
        long fromNanos,
        long untilNanos)
        implements Panel {
    public TimelinePanel {
        series = List.copyOf(series);
    }

    /** Of a replication that was observed from time 0 on, and in which nothing happens after its last bucket. */
    public TimelinePanel(
            String id,
            String title,
            String caption,
            Chart.Axis y,
            double perSeconds,
            List<String> series,
            long bucketNanos,
            double[][] amounts) {
        this(id, title, caption, y, perSeconds, series, bucketNanos, amounts, 0, Long.MAX_VALUE);
    }

    @Override
    public boolean isEmpty() {
        return Arrays.stream(amounts).flatMapToDouble(Arrays::stream).allMatch(amount -> amount == 0);
    }

    @Override
    public void points(SeriesPoints to) {
        ObservedBuckets observed = new ObservedBuckets(bucketNanos, fromNanos, untilNanos);
        double[][] rates = rates(List.of(this), new CommonNames(List.of(series)), bucketNanos, bucketsOf(bucketNanos));
        for (int s = 0; s < rates.length; s++) {
            for (int b = 0; b < rates[s].length; b++) {
                if (observed.nanos(b) > 0) {
                    to.add(series.get(s), (b + 0.5) * (bucketNanos / 1e9), "s", rates[s][b], y.unit());
                }
            }
        }
    }

    @Override
    public Chart chart(List<Panel> all, double level) {
        List<TimelinePanel> panels = Panel.cast(all, TimelinePanel.class);
        CommonNames common =
                new CommonNames(panels.stream().map(TimelinePanel::series).toList());
        long width = panels.stream().mapToLong(TimelinePanel::bucketNanos).max().orElse(bucketNanos);
        int buckets =
                panels.stream().mapToInt(panel -> panel.bucketsOf(width)).max().orElse(0);
        double[][] rates = rates(panels, common, width, buckets);
        TimeScale scale = TimeScale.forSeconds(buckets * (width / 1e9));
        double[] at = new double[buckets];
        Arrays.setAll(at, b -> (b + 0.5) * width / 1e9 / scale.seconds());
        List<double[]> seen = panels.stream()
                .map(panel -> new ObservedBuckets(width, panel.fromNanos, panel.untilNanos))
                .map(observed -> IntStream.range(0, buckets)
                        .mapToDouble(b -> observed.nanos(b) > 0 ? 1 : Double.NaN)
                        .toArray())
                .toList();
        return new Chart.StackedAreas(
                id,
                title,
                caption,
                Chart.Axis.linear(Chart.VIRTUAL_TIME, scale.unit()),
                y,
                common.names(),
                at,
                rates,
                Chart.Partial.ofCurves(at, seen, panels.size()));
    }

    /** By series and bucket; NaN where none of the replications was observed. */
    private double[][] rates(List<TimelinePanel> panels, CommonNames common, long width, int buckets) {
        double[][] rates = new double[common.names().size()][buckets];
        double[] seconds = new double[buckets];
        for (int replication = 0; replication < panels.size(); replication++) {
            TimelinePanel panel = panels.get(replication);
            ObservedBuckets observed = new ObservedBuckets(width, panel.fromNanos, panel.untilNanos);
            Arrays.setAll(seconds, b -> seconds[b] + observed.nanos(b) / 1e9);
            for (int s = 0; s < rates.length; s++) {
                int own = common.place(replication, s);
                if (own != CommonNames.ABSENT) {
                    panel.addTo(rates[s], own, observed);
                }
            }
        }
        for (double[] row : rates) {
            Arrays.setAll(row, b -> seconds[b] > 0 ? row[b] * perSeconds / seconds[b] : Double.NaN);
        }
        return rates;
    }

    /** Adds the amounts of one of the own series to buckets that are as wide as the own, or wider. */
    private void addTo(double[] sums, int own, ObservedBuckets observed) {
        for (int b = 0; b < amounts[own].length; b++) {
            if (amounts[own][b] != 0) {
                sums[observed.bucketOf(b * bucketNanos)] += amounts[own][b];
            }
        }
    }

    /** How many buckets of a width it takes to hold the amounts. */
    private int bucketsOf(long width) {
        int own = amounts.length == 0 ? 0 : amounts[0].length;
        // Buckets widen with amounts: without any, a long warm-up would take billions.
        if (own == 0 || (fromNanos > 0 && isEmpty())) {
            return 0;
        }
        return new ObservedBuckets(width, fromNanos, untilNanos).bucketOf((own - 1) * bucketNanos) + 1;
    }
}
