package io.omerta.sim.study;

import io.omerta.sim.record.Chart;
import io.omerta.sim.stats.PointwiseBand;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;

/**
 * Curves; drawn as their mean with a pointwise band. They are matched by name; a replication that lacks one says nothing of it.
 *
 * @param at abscissae; where those of replications differ, each curve is read between its points, and says nothing beyond them
 * @param curves one or more curves
 * @param low smallest value a curve can take, where the band is cut off; -infinity for none
 * @param high largest value a curve can take; +infinity for none
 */
public record CurvePanel(
        String id,
        String title,
        String caption,
        Chart.Axis x,
        Chart.Axis y,
        double[] at,
        List<Curve> curves,
        double low,
        double high,
        boolean steps)
        implements Panel {
    public CurvePanel {
        curves = List.copyOf(curves);
    }

    /**
     * @param y ordinates; NaN where this replication says nothing
     * @param reference drawn dashed and without a band: a theory or a published figure
     */
    public record Curve(String name, double[] y, boolean reference) implements Serializable {}

    @Override
    public void points(SeriesPoints to) {
        for (Curve curve : curves) {
            for (int i = 0; i < at.length && !curve.reference(); i++) {
                to.add(curve.name(), at[i], x.unit(), curve.y()[i], y.unit());
            }
        }
    }

    @Override
    public Chart chart(List<Panel> all, double level) {
        List<CurvePanel> panels = Panel.cast(all, CurvePanel.class);
        panels.forEach(this::requireSameUnits);
        CommonNames common = new CommonNames(panels.stream()
                .map(panel -> panel.curves.stream().map(Curve::name).toList())
                .toList());
        CommonAbscissae points =
                new CommonAbscissae(panels.stream().map(CurvePanel::at).toList());
        List<Chart.Series> series = new ArrayList<>();
        for (int c = 0; c < common.names().size(); c++) {
            List<Curve> alike = new ArrayList<>();
            for (int replication = 0; replication < panels.size(); replication++) {
                CurvePanel panel = panels.get(replication);
                int own = common.place(replication, c);
                if (own != CommonNames.ABSENT) {
                    Curve curve = panel.curves.get(own);
                    alike.add(new Curve(curve.name(), points.ordinates(panel.at, curve.y(), steps), curve.reference()));
                }
            }
            series.add(series(points.at(), alike, panels.size(), level));
        }
        return new Chart.Lines(id, title, caption, x, y, series, steps);
    }

    private void requireSameUnits(CurvePanel other) {
        if (!x.unit().equals(other.x.unit()) || !y.unit().equals(other.y.unit())) {
            throw new IllegalArgumentException("the chart \"" + id + "\" has the axes " + axes()
                    + " in one replication and " + other.axes() + " in another; give them the same units in all");
        }
    }

    private String axes() {
        return y.text() + ", " + x.text();
    }

    /** One curve of all replications that have it. */
    private Chart.Series series(double[] points, List<Curve> alike, int replications, double level) {
        Curve first = alike.get(0);
        if (first.reference()) {
            return Chart.Series.reference(first.name(), points, first.y());
        }
        List<double[]> observed = alike.stream().map(Curve::y).toList();
        PointwiseBand band = PointwiseBand.of(points, observed, level).within(low, high);
        boolean banded = alike.size() > 1;
        return new Chart.Series(
                first.name(),
                points,
                band.mean(),
                banded ? band.low() : new double[0],
                banded ? band.high() : new double[0],
                false,
                Chart.Partial.ofCurves(points, observed, replications));
    }
}
