package io.omerta.reports.html;

import io.omerta.reports.answer.Quantity;
import io.omerta.reports.chart.SeriesColours;
import io.omerta.sim.record.Estimate;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Quantities in each variant: a bar from zero with its interval, on a scale that the variants share, and the number. Text and
 * style alone, so that it fits every width and is read aloud as the table that it is.
 */
final class Comparison {
    private final SeriesColours colours;
    private final HtmlWriter html;

    Comparison(SeriesColours colours, HtmlWriter html) {
        this.colours = colours;
        this.html = html;
    }

    /** A line for those that no variant changes. */
    void writeSame(List<Quantity> quantities) {
        if (!quantities.isEmpty()) {
            html.element(
                            "p",
                            "The same in every variant: "
                                    + quantities.stream()
                                            .map(quantity -> quantity.label() + ": "
                                                    + quantity.shortText(
                                                            quantity.values().get(0)))
                                            .collect(Collectors.joining("; "))
                                    + ".",
                            "class",
                            "caption")
                    .raw("\n");
        }
    }

    void write(List<Quantity> quantities) {
        html.open("div", "class", "measures").raw("\n");
        quantities.forEach(this::measure);
        html.closeLine();
    }

    private void measure(Quantity quantity) {
        // An interval may reach below zero where the quantity cannot; it is drawn as far as the axis goes.
        double low =
                quantity.observed().stream().allMatch(value -> value.estimate().value() >= 0)
                        ? 0
                        : ends(quantity).min().orElse(0);
        double high = Math.max(0, ends(quantity).max().orElse(0));
        double span = high > low ? high - low : 1;
        html.open("table", "class", "measure").open("caption").text(quantity.label() + " ");
        html.element("code", quantity.name()).close().open("tbody").raw("\n");
        for (Quantity.Value value : quantity.values()) {
            html.open("tr").element("th", value.variant(), "scope", "row");
            html.open("td", "class", "track", "aria-hidden", "true");
            if (value.isObserved()) {
                Estimate estimate = value.estimate();
                part("fill", 0, estimate.value(), low, span, "background:" + colours.css(value.variant()));
                if (estimate.hasInterval() && estimate.low() < estimate.high()) {
                    part("reach", Math.max(low, estimate.low()), estimate.high(), low, span, "");
                }
            }
            html.close()
                    .element("td", quantity.shortNumber(value), "class", "number", "title", quantity.text(value))
                    .closeLine();
            if (!value.among().isEmpty()) { // beside the number it would leave no room for the bar
                html.open("tr")
                        .element("td", value.among().strip(), "class", "number soft", "colspan", "3")
                        .closeLine();
            }
        }
        html.close().closeLine();
    }

    private static DoubleStream ends(Quantity quantity) {
        return quantity.observed().stream()
                .map(Quantity.Value::estimate)
                .flatMap(estimate -> estimate.hasInterval()
                        ? Stream.of(estimate.value(), estimate.low(), estimate.high())
                        : Stream.of(estimate.value()))
                .mapToDouble(Double::doubleValue)
                .filter(Double::isFinite);
    }

    private void part(String style, double from, double to, double low, double span, String more) {
        double left = 100 * (Math.min(from, to) - low) / span;
        double width = 100 * Math.abs(to - from) / span;
        html.element(
                "i",
                "",
                "class",
                style,
                "style",
                String.format(
                        Locale.ROOT, "left:%.1f%%;width:%.1f%%;%s", Math.max(0, left), Math.min(100, width), more));
    }
}
