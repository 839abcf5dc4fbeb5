package io.omerta.sim.study;

import io.omerta.sim.record.Chart;
import java.util.List;

/**
 * Parts of a whole; drawn as their means over replications, stacked from the first up.
 *
 * @param layers a curve for each part; all have values at the same points
 */
public record StackPanel(CurvePanel layers) implements Panel {
    @Override
    public String id() {
        return layers.id();
    }

    @Override
    public void points(SeriesPoints to) {
        layers.points(to);
    }

    @Override
    public Chart chart(List<Panel> all, double level) {
        List<Panel> curves = Panel.cast(all, StackPanel.class).stream()
                .<Panel>map(StackPanel::layers)
                .toList();
        List<Chart.Series> means = ((Chart.Lines) layers.chart(curves, level)).series();
        return new Chart.StackedAreas(
                id(),
                layers.title(),
                layers.caption(),
                layers.x(),
                layers.y(),
                means.stream().map(Chart.Series::name).toList(),
                means.get(0).x(),
                means.stream().map(Chart.Series::y).toArray(double[][]::new),
                means.stream()
                        .flatMap(layer -> layer.partial().stream())
                        .distinct()
                        .toList());
    }
}
