package io.omerta.reports.chart;

import io.omerta.sim.record.Chart;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jfree.chart.LegendItemCollection;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.CategoryPlot;
import org.jfree.data.category.DefaultCategoryDataset;

/** Box plots from given quantiles. A category whose quantiles cannot all be shown keeps its place and is left empty. */
final class BoxesFigure {
    private static final int QUANTILES = 5;
    private static final int BOX_HEIGHT = 24;

    private BoxesFigure() {}

    static Figure of(Chart.Boxes chart, ChartContext context) {
        int categories = chart.categories().size();
        Shapes.require(chart, "quantiles", chart.quantiles(), categories, QUANTILES);
        Scale scale = Scale.of(chart.y());
        CategoryLayout layout = new CategoryLayout(
                IntStream.range(0, categories)
                        .mapToObj(c ->
                                chart.categories().get(c) + (Chart.Partial.isAt(chart.partial(), 0, c) ? " *" : ""))
                        .toList(),
                1,
                BOX_HEIGHT);
        DefaultCategoryDataset medians = new DefaultCategoryDataset();
        List<double[]> boxes = new ArrayList<>();
        for (int c = 0; c < categories; c++) {
            double[] given = chart.quantiles()[c];
            // The lower whisker may reach zero, which a logarithmic axis cannot: it is then drawn to the edge.
            double[] box = {
                scale.admitEdge(given[0]),
                scale.admit(given[1]),
                scale.admit(given[2]),
                scale.admit(given[3]),
                scale.admit(given[4])
            };
            boxes.add(box);
            medians.addValue((Double) box[2], "median", layout.keys().get(c));
        }
        scale.reach(context.extent().low());
        scale.reach(context.extent().high());
        ValueAxis valueAxis = scale.positionAxis(layout.valueLabelRoom());
        CategoryPlot plot = layout.plot(
                medians, chart.categoryLabel(), valueAxis, new QuantileBoxRenderer(chart.quantiles(), boxes));
        List<String> remarks = new ArrayList<>(scale.remarks());
        remarks.addAll(Gaps.remarks(chart));
        return Figure.of(plot, new LegendItemCollection(), remarks).tall(layout.height());
    }
}
