package io.omerta.sim.study;

import io.omerta.sim.record.Chart;
import java.io.Serializable;
import java.util.Arrays;
import java.util.List;

/**
 * How a quantity stood over virtual time, drawn as the mean over replications with a band; a replication that has ended says
 * nothing from then on.
 *
 * @param moved whether it ever changed: what stands still is not worth a chart
 * @param sliceNanos width of a slice of time: in all replications a power of two times the same
 * @param endNanos when the replication ended
 * @param integral the level times nanoseconds, by slice
 */
public record LevelPanel(Subject subject, boolean moved, long sliceNanos, long endNanos, double[] integral)
        implements Panel {
    /**
     * What is drawn.
     *
     * @param y with its unit
     * @param low smallest value that there can be
     * @param high largest one; +infinity for none
     */
    public record Subject(String id, String title, String caption, Chart.Axis y, double low, double high)
            implements Serializable {}

    @Override
    public String id() {
        return subject.id();
    }

    @Override
    public boolean isEmpty() {
        return !moved;
    }

    @Override
    public void points(SeriesPoints to) {
        double[] means = means(sliceNanos, slices(sliceNanos, endNanos));
        for (int i = 0; i < means.length; i++) {
            to.add(
                    subject.title(),
                    (i + 0.5) * sliceNanos / 1e9,
                    "s",
                    means[i],
                    subject.y().unit());
        }
    }

    @Override
    public Chart chart(List<Panel> all, double level) {
        List<LevelPanel> panels = Panel.cast(all, LevelPanel.class);
        long width = panels.stream().mapToLong(LevelPanel::sliceNanos).max().orElseThrow();
        long end = panels.stream().mapToLong(LevelPanel::endNanos).max().orElseThrow();
        int slices = slices(width, end);
        TimeScale scale = TimeScale.forSeconds(end / 1e9);
        double[] at = new double[slices];
        for (int i = 0; i < slices; i++) {
            at[i] = (i + 0.5) * width / 1e9 / scale.seconds();
        }
        List<Panel> curves = panels.stream()
                .<Panel>map(panel -> new CurvePanel(
                        subject.id(),
                        subject.title(),
                        subject.caption(),
                        Chart.Axis.linear(Chart.VIRTUAL_TIME, scale.unit()),
                        subject.y(),
                        at,
                        List.of(new CurvePanel.Curve(subject.title(), panel.means(width, slices), false)),
                        subject.low(),
                        subject.high(),
                        false))
                .toList();
        return curves.get(0).chart(curves, level);
    }

    /** The mean level in each of so many slices of another width; NaN after the end. */
    private double[] means(long width, int slices) {
        ObservedBuckets observed = new ObservedBuckets(width, 0, endNanos);
        double[] means = new double[slices];
        for (int k = 0; k < integral.length; k++) {
            means[observed.bucketOf(k * sliceNanos)] += integral[k];
        }
        Arrays.setAll(means, i -> observed.nanos(i) > 0 ? means[i] / observed.nanos(i) : Double.NaN);
        return means;
    }

    private static int slices(long width, long endNanos) {
        return endNanos == 0 ? 0 : new ObservedBuckets(width, 0, endNanos).bucketOf(endNanos) + 1;
    }
}
