package io.omerta.reports.html;

import io.omerta.reports.chart.ChartGroup;
import io.omerta.reports.text.FileNames;
import io.omerta.sim.record.Chart;
import java.util.List;

/**
 * The figures of a page. Each has its drawing, which is there without a script, and its data, from which the script draws it
 * again; charts of variants are panels of one figure.
 */
final class Figures {
    private final List<Chart> charts;
    private final List<ReportPage.Figure> figures;
    private final List<ChartGroup> groups;
    private final List<String> anchors;
    private final HtmlWriter html;

    Figures(List<Chart> charts, List<ReportPage.Figure> figures, HtmlWriter html) {
        this.charts = charts;
        this.figures = figures;
        this.groups = ChartGroup.of(charts);
        this.anchors = FileNames.unique(charts.stream().map(Chart::id).toList(), "chart");
        this.html = html;
    }

    /** Those without any of these charts. */
    List<ChartGroup> without(List<Integer> shown) {
        return groups.stream()
                .filter(group -> group.charts().stream().noneMatch(shown::contains))
                .toList();
    }

    boolean isOverTime(ChartGroup group) {
        return group.isOverTime(charts);
    }

    /** The figure that a chart belongs to. */
    void write(int chart) {
        groups.stream().filter(group -> group.charts().contains(chart)).forEach(this::write);
    }

    void write(ChartGroup group) {
        int first = group.charts().get(0);
        if (group.charts().size() == 1) {
            html.open("figure", "id", "figure-" + anchors.get(first)).raw("\n");
            panel(first);
        } else {
            html.open("figure", "class", "matrix").raw("\n");
            html.element("h3", group.title()).open("div", "class", "panels").raw("\n");
            for (int i = 0; i < group.charts().size(); i++) {
                int chart = group.charts().get(i);
                html.open("div", "class", "panel", "id", "figure-" + anchors.get(chart));
                html.element("h4", group.names().get(i));
                panel(chart);
                html.closeLine();
            }
            html.closeLine();
        }
        html.open("figcaption").text(group.caption()).close().closeLine();
    }

    private void panel(int chart) {
        ReportPage.Figure figure = figures.get(chart);
        html.open("div", "class", "chart").raw(figure.svg()).closeLine();
        if (!figure.pictures().isEmpty()) {
            html.open("p", "class", "pictures");
            html.element("a", "SVG", "href", figure.pictures() + ".svg").text(" ");
            html.element("a", "PNG", "href", figure.pictures() + ".png").closeLine();
        }
        if (!figure.data().isEmpty()) {
            // Inside a script element only "</" could end it; in JSON the character may be written as a reference.
            html.open("script", "type", "application/json")
                    .raw(figure.data().replace("<", "\\u003c"))
                    .closeLine();
        }
    }
}
