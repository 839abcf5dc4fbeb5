package io.omerta.sim.study;

import io.omerta.sim.record.Chart;
import java.io.Serializable;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * How a quantity stood over virtual time, drawn as the mean over replications with a band; a replication that has ended says
 * nothing from then on.
 *
 * @param moved whether it ever changed: what stands still is not worth a chart
 * @param sliceNanos width of a slice of time: in all replications a power of two times the same
 * @param endNanos when the replication ended
 * @param integral the level times nanoseconds, by slice
 * @param lastLevel where it stood from the last slice to the end
 */
public record LevelPanel(
        Subject subject, boolean moved, long sliceNanos, long endNanos, double[] integral, double lastLevel)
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
        Slices slices = new Slices(sliceNanos, endNanos);
        double[] middles = slices.middlesNanos();
        double[] means = means(slices);
        for (int i = 0; i < means.length; i++) {
            to.add(subject.title(), middles[i] / 1e9, "s", means[i], subject.y().unit());
        }
    }

    @Override
    public Chart chart(List<Panel> all, double level) {
        List<LevelPanel> panels = Panel.cast(all, LevelPanel.class);
        long width = panels.stream().mapToLong(LevelPanel::sliceNanos).max().orElseThrow();
        long end = panels.stream().mapToLong(LevelPanel::endNanos).max().orElseThrow();
        Slices slices = new Slices(width, end);
        TimeScale scale = TimeScale.forSeconds(end / 1e9);
        double[] at = Arrays.stream(slices.middlesNanos())
                .map(nanos -> nanos / 1e9 / scale.seconds())
                .toArray();
        List<Panel> curves = panels.stream()
                .<Panel>map(panel -> new CurvePanel(
                        subject.id(),
                        subject.title(),
                        subject.caption(),
                        Chart.Axis.linear(Chart.VIRTUAL_TIME, scale.unit()),
                        subject.y(),
                        at,
                        List.of(new CurvePanel.Curve(subject.title(), panel.means(slices), false)),
                        subject.low(),
                        subject.high(),
                        false))
                .toList();
        return curves.get(0).chart(curves, level);
    }

    /** The mean level in each of the slices, which are no narrower than the own; NaN after the end. */
    private double[] means(Slices slices) {
        ObservedBuckets narrow = slices.narrow(endNanos);
        double[] sums = new double[slices.narrowCount()];
        for (int k = 0; k < integral.length; k++) {
            sums[narrow.bucketOf(k * sliceNanos)] += integral[k];
        }
        long stillFrom = Math.min(endNanos, integral.length * sliceNanos);
        Arrays.setAll(sums, i -> sums[i] + lastLevel * narrow.nanosAfter(stillFrom, i));
        return DoubleStream.concat(
                        IntStream.range(0, sums.length)
                                .mapToDouble(i -> narrow.nanos(i) > 0 ? sums[i] / narrow.nanos(i) : Double.NaN),
                        slices.wideMiddlesNanos().map(middle -> middle <= endNanos ? lastLevel : Double.NaN))
                .toArray();
    }

    /** As many narrow slices as a timeline has, in which all changes lie, and wide ones from there to the end. */
    private record Slices(long widthNanos, long endNanos) {
        ObservedBuckets narrow(long untilNanos) {
            return new ObservedBuckets(widthNanos, 0, Math.min(untilNanos, widthNanos * LevelTimeline.SLICES));
        }

        int narrowCount() {
            return endNanos == 0 ? 0 : narrow(endNanos).bucketOf(endNanos) + 1;
        }

        DoubleStream wideMiddlesNanos() {
            double wide = widthNanos;
            while (wide * LevelTimeline.SLICES < endNanos) {
                wide *= 2;
            }
            double step = wide;
            return DoubleStream.iterate(step / 2, middle -> middle <= endNanos, middle -> middle + step)
                    .filter(middle -> middle > widthNanos * LevelTimeline.SLICES);
        }

        double[] middlesNanos() {
            return DoubleStream.concat(
                            IntStream.range(0, narrowCount()).mapToDouble(i -> (i + 0.5) * widthNanos),
                            wideMiddlesNanos())
                    .toArray();
        }
    }
}
