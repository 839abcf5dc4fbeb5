package io.omerta.reports.html;

import io.omerta.reports.answer.Quantity;
import io.omerta.reports.text.NumberText;
import io.omerta.sim.record.Estimate;
import io.omerta.sim.record.RunResult;
import java.util.List;

/** Every metric of a run; those that stayed at zero, or that nobody observed, are folded up. */
final class Measurements {
    private final List<Quantity> quantities;
    private final HtmlWriter html;
    private final DataTable table;

    Measurements(RunResult result, HtmlWriter html) {
        this.quantities = Quantity.of(result.metrics());
        this.html = html;
        this.table = new DataTable(html);
    }

    /** @param folded whether another table shows the same side by side */
    void write(boolean folded) {
        if (folded) {
            html.open("details").element("summary", "Every metric of every variant, with its interval");
            rows(quantities);
            html.closeLine();
            return;
        }
        List<Quantity> idle = quantities.stream().filter(Quantity::isIdle).toList();
        List<Quantity> moving =
                quantities.stream().filter(quantity -> !quantity.isIdle()).toList();
        if (!moving.isEmpty()) {
            rows(moving);
        }
        if (!idle.isEmpty()) {
            table.foldIdle(idle.size());
            rows(idle);
            html.closeLine();
        }
    }

    private void rows(List<Quantity> shown) {
        table.start(
                "Metrics",
                List.of("Metric", "Estimate", "Unit", "n", "Interval"),
                List.of(false, true, false, true, false));
        shown.forEach(quantity -> quantity.values().forEach(value -> row(quantity, value)));
        table.end();
    }

    private void row(Quantity quantity, Quantity.Value value) {
        Estimate estimate = value.estimate();
        String variant = value.variant();
        html.open("tr").open("th", "scope", "row");
        html.text(quantity.label() + (variant.isEmpty() ? "" : " (" + variant + ")"));
        html.open("div", "class", "name")
                .element("code", (variant.isEmpty() ? "" : variant + "/") + quantity.name())
                .close()
                .close();
        html.open("td", "class", "number");
        if (value.isObserved()) {
            html.text(NumberText.estimate(estimate) + value.among());
        } else {
            html.element("span", NumberText.NOT_OBSERVED, "title", "not observed", "aria-label", "not observed");
        }
        html.close();
        html.element("td", quantity.unit());
        html.element("td", NumberText.count(estimate.count()), "class", "number");
        String interval = estimate.hasInterval()
                ? NumberText.significant(estimate.level() * 100, 4) + " % " + estimate.method()
                : estimate.method();
        html.element("td", interval, "class", "soft").closeLine();
    }
}
