package io.omerta.sim.study;

import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Estimate;
import io.omerta.sim.stats.MeanInterval;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Amounts by category; drawn as bars of their mean with error bars. Categories are matched by name; one that a replication lacks
 * counts as 0 there.
 *
 * @param values one for each category
 */
public record CountPanel(
        String id,
        String title,
        String caption,
        String categoryLabel,
        Chart.Axis y,
        List<String> categories,
        String series,
        double[] values)
        implements Panel {
    public CountPanel {
        categories = List.copyOf(categories);
    }

    @Override
    public boolean isEmpty() {
        return Arrays.stream(values).allMatch(value -> value == 0);
    }

    @Override
    public Chart chart(List<Panel> all, double level) {
        List<CountPanel> panels = Panel.cast(all, CountPanel.class);
        CommonNames common =
                new CommonNames(panels.stream().map(CountPanel::categories).toList());
        List<String> names = common.names();
        double[][] mean = new double[1][names.size()];
        double[][] low = new double[1][names.size()];
        double[][] high = new double[1][names.size()];
        List<Chart.Partial> partial = new ArrayList<>();
        for (int c = 0; c < names.size(); c++) {
            double[] observed = new double[panels.size()];
            for (int replication = 0; replication < observed.length; replication++) {
                int own = common.place(replication, c);
                observed[replication] = own == CommonNames.ABSENT ? 0 : panels.get(replication).values[own];
            }
            // an interval for amounts that are never negative must not reach below zero
            double least = Arrays.stream(observed).anyMatch(value -> value < 0) ? Double.NEGATIVE_INFINITY : 0;
            Estimate estimate = MeanInterval.studentT(observed, level);
            mean[0][c] = estimate.value();
            partial.addAll(Chart.Partial.of(0, c, estimate.count(), observed.length, 0));
            low[0][c] = estimate.hasInterval() ? Math.max(least, estimate.low()) : estimate.value();
            high[0][c] = estimate.hasInterval() ? estimate.high() : estimate.value();
        }
        return new Chart.Bars(id, title, caption, categoryLabel, y, names, List.of(series), mean, low, high, partial);
    }
}
