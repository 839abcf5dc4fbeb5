package io.omerta.reports.html;

import io.omerta.reports.answer.Answer;
import io.omerta.reports.answer.Changes;
import io.omerta.reports.answer.Claim;
import io.omerta.reports.answer.Quantity;
import io.omerta.reports.chart.ChartGroup;
import io.omerta.reports.chart.SeriesColours;
import io.omerta.reports.text.FileNames;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * {@code index.html}: the report of a run as one page, for screen, phone and print. The answer comes first, then what did not
 * go as expected, then everything that was measured, and last how to repeat it. Complete without its script.
 */
public final class ReportPage {
    /** Identifier of the table that shows the metrics of variants side by side. */
    public static final String VARIANTS_TABLE = "variants";

    /** Identifier of the table of what a run exercised, which few readers look for. */
    private static final String COVERAGE_TABLE = "coverage";

    private static final String LIBRARY = "/META-INF/resources/webjars/uplot/1.6.30/dist/";

    static final InlinePage PAGE = InlinePage.of(
            ReportPage.class,
            List.of(LIBRARY + "uPlot.min.css", "report.css"),
            List.of(
                    LIBRARY + "uPlot.iife.min.js",
                    "report-tools.js",
                    "report-plots.js",
                    "report-marks.js",
                    "report-tables.js",
                    "report.js"));

    /** More variants than these beside a figure would be longer than the figure. */
    private static final int ROWS_BESIDE_FIGURE_MAX = 15;

    private static final int WARNINGS_AHEAD_MAX = 3;

    private static final int LOSSES_AHEAD_MAX = 3;
    private static final int LEADING_MAX = 3;

    /** More quantities side by side are folded up. */
    private static final int COMPARED_MAX = 12;

    private final RunResult result;
    private final Figures figures;
    private final List<String> files;
    private final Answer answer;
    private final List<Claim> claims;
    private final List<String> tableAnchors;
    private final Comparison comparison;
    private final HtmlWriter html = new HtmlWriter();

    /**
     * A chart as the page shows it.
     *
     * @param svg its drawing, an {@code svg} element; no two have an id in common
     * @param data what the script draws again, as JSON; "" if it draws nothing
     * @param pictures path of its SVG and PNG files from the page, without the ending; "" if there are none
     */
    public record Figure(String svg, String data, String pictures) {
        /** One without files. */
        public Figure(String svg, String data) {
            this(svg, data, "");
        }

        /** One that only the script can show. */
        public static Figure undrawn(String title, String data) {
            String words = title + ": this chart needs scripts, since the report was written without pictures.";
            return new Figure(new HtmlWriter().element("p", words).finish(), data);
        }
    }

    private ReportPage(RunResult result, List<Figure> figures, List<String> files) {
        this.files = files;
        this.result = result;
        this.figures = new Figures(result.charts(), figures, html);
        this.answer = Answer.of(result);
        this.claims = Claim.of(result.verdicts());
        this.tableAnchors =
                FileNames.unique(result.tables().stream().map(Table::id).toList(), "table");
        this.comparison = new Comparison(SeriesColours.of(result.charts(), Quantity.variants(result.metrics())), html);
    }

    /** A page without files beside it. */
    public static String html(RunResult result, List<Figure> figures) {
        return html(result, figures, List.of());
    }

    /**
     * @param figures one for each chart of the result, in order
     * @param files names of the data files beside the page
     * @throws IllegalArgumentException if there is not one for each chart
     */
    public static String html(RunResult result, List<Figure> figures, List<String> files) {
        if (figures.size() != result.charts().size()) {
            throw new IllegalArgumentException(
                    "a page of " + result.charts().size() + " charts needs as many figures, got " + figures.size());
        }
        return new ReportPage(result, figures, files).page();
    }

    private String page() {
        header();
        html.open("main").raw("\n");
        lead();
        Properties properties = new Properties(claims, html);
        if (!properties.areAllHeld()) {
            startSection("unexpected", "Not as expected");
            properties.writeOpen();
            html.closeLine();
        }
        about();
        variants();
        figures("over-time", "Over time", true);
        figures("figures", "Figures", false);
        tables();
        if (claims.stream().anyMatch(claim -> claim.count(Outcome.HELD) > 0)) {
            startSection("properties", "Properties that held");
            properties.writeHeld();
            html.closeLine();
        }
        if (!result.metrics().isEmpty()) {
            startSection("metrics", "Metrics");
            new Measurements(result, html).write(!answer.compared().isEmpty());
            html.closeLine();
        }
        notes();
        new Reproduction(result, html).write();
        html.closeLine();
        return PAGE.html(result.title() + " – " + result.scenario(), html.finish());
    }

    /** What shows the answer: figures or a table, and beside them what differs between variants. */
    private void lead() {
        List<Quantity> beside = leading();
        boolean inRow = answer.figures().size() > 2 || answer.figures().size() == 2 && beside.isEmpty();
        boolean both = !inRow && !answer.figures().isEmpty() && !beside.isEmpty();
        html.open("div", "class", both ? "lead both" : "lead").raw("\n");
        (inRow ? html.open("div", "class", "panels") : html.open("div")).raw("\n");
        answer.figures().forEach(figures::write);
        for (int table : answer.tables()) {
            new Tables(html).writeRows(result.tables().get(table));
        }
        html.closeLine();
        if (!beside.isEmpty()) {
            comparison.write(beside);
        }
        html.closeLine();
    }

    private List<Quantity> leading() {
        List<Quantity> differing = differing();
        if (differing.isEmpty()) {
            return List.of();
        }
        boolean alone = answer.figures().isEmpty() && answer.tables().isEmpty();
        int room = ROWS_BESIDE_FIGURE_MAX / differing.get(0).values().size();
        return differing.stream()
                .limit(alone ? 2 * LEADING_MAX : Math.min(room, LEADING_MAX))
                .toList();
    }

    /** What variants make a difference to. */
    private List<Quantity> differing() {
        return answer.compared().stream().filter(quantity -> !quantity.isSame()).toList();
    }

    private void header() {
        html.open("header").raw(ReportLinks.NO_WAY_BACK).raw("\n");
        html.element(
                        "p",
                        "Simulation report · " + result.scenario(),
                        "class",
                        "kicker",
                        "data-scenario",
                        result.scenario())
                .raw("\n");
        html.element("h1", result.title()).raw("\n");
        Changes.lines(result)
                .forEach((by, clauses) -> html.open("p", "class", "changes")
                        .element("strong", by + ":")
                        .text(" " + String.join("; ", clauses))
                        .closeLine());
        // One loss is the news. Several, or those of variants and of other runs, are details of the answer.
        boolean isNews = result.highlights().losses().size() == 1
                && answer.compared().isEmpty()
                && !result.metrics().isEmpty();
        if (isNews) {
            losses("answer loss");
        }
        if (!answer.sentence().isEmpty()) {
            html.element("p", answer.sentence(), "class", "answer").raw("\n");
        }
        if (!isNews) {
            losses("changes");
        }
        outcome();
        warnings();
        html.closeLine();
    }

    private void losses(String style) {
        List<String> losses = result.highlights().losses();
        losses.stream()
                .limit(LOSSES_AHEAD_MAX)
                .forEach(loss -> html.element("p", loss, "class", style).raw("\n"));
        if (losses.size() > LOSSES_AHEAD_MAX) {
            html.open("details").element("summary", losses.size() - LOSSES_AHEAD_MAX + " more");
            losses.stream().skip(LOSSES_AHEAD_MAX).forEach(loss -> html.element("p", loss, "class", style));
            html.closeLine();
        }
    }

    /** Before the figures, which may mean less than they seem to. */
    private void warnings() {
        List<String> warnings = result.warnings();
        warnings.stream()
                .limit(WARNINGS_AHEAD_MAX)
                .forEach(warning ->
                        html.element("p", warning, "class", "warning").raw("\n"));
        if (warnings.size() > WARNINGS_AHEAD_MAX) {
            html.open("p", "class", "warning");
            html.element("a", warnings.size() - WARNINGS_AHEAD_MAX + " more in the notes", "href", "#notes")
                    .closeLine();
        }
    }

    private void outcome() {
        html.open("p", "class", "outcome");
        boolean interrupted = result.completion() == RunResult.Completion.INTERRUPTED;
        // What was violated stays violated; what held was not checked to the end.
        if (result.verdicts().isEmpty()) {
            html.element("span", "no property checked", "class", "badge neutral");
        } else if (Claim.areOnlyAudits(result.verdicts())) {
            html.element("span", "no expectation", "class", "badge neutral");
        } else if (!interrupted || result.outcome() == Outcome.VIOLATED) {
            Badge.write(html, result.outcome());
        }
        if (interrupted) {
            html.text(" ");
            Badge.writeInterrupted(html);
        }
        html.element("span", " " + outcomeSentence()).closeLine();
    }

    private String outcomeSentence() {
        List<String> parts = new ArrayList<>();
        for (Outcome outcome : List.of(Outcome.VIOLATED, Outcome.INCONCLUSIVE, Outcome.HELD)) {
            long count = result.verdicts().stream()
                    .filter(verdict -> verdict.outcome() == outcome)
                    .count();
            if (count > 0) {
                parts.add(count + " " + outcome.name().toLowerCase(Locale.ROOT));
            }
        }
        int checked = result.verdicts().size();
        String properties = parts.isEmpty()
                ? ""
                : (checked == 1 ? "1 property" : checked + " properties") + ": " + String.join(", ", parts) + ". ";
        if (Claim.areOnlyAudits(result.verdicts())) {
            properties = Claim.of(result.verdicts()).size() == 1
                    ? "Only the audit of money was checked, and it held. "
                    : "Only audits were checked, and they held. ";
        }
        if (result.completion() == RunResult.Completion.COMPLETE) {
            return properties.strip();
        }
        return properties + "The run was stopped after "
                + result.manifest().replicationTraces().size() + " of "
                + result.manifest().replications() + " replications; only these are reported.";
    }

    private void about() {
        startSection("about", "What was run");
        html.paragraphs(result.description(), "description");
        if (!result.description().isBlank() && !Changes.lines(result).isEmpty()) {
            html.element(
                            "p",
                            "This describes the file. The run has the changes at the top of the page.",
                            "class",
                            "caption")
                    .raw("\n");
        }
        RunResult.Manifest manifest = result.manifest();
        int replications = manifest.replicationTraces().size();
        String counted = replications + (replications == 1 ? " replication" : " replications");
        html.element(
                        "p",
                        String.format(
                                Locale.ROOT,
                                "%sseed %d · started %s · took %.1f s",
                                manifest.replications() == 0 ? "" : counted + " · ",
                                manifest.seed(),
                                manifest.startedAt(),
                                manifest.wallSeconds()),
                        "class",
                        "facts")
                .raw("\n");
        setup();
        html.open("details").element("summary", "How to read this").element("p", READING);
        html.closeLine();
        contents();
        files();
        html.closeLine();
    }

    private void files() {
        if (!files.isEmpty()) {
            html.open("nav", "aria-label", "Files").open("ul").element("li", "Files:");
            files.forEach(
                    file -> html.open("li").element("a", file, "href", file).closeLine());
            html.close().closeLine();
        }
    }

    private void setup() {
        for (Table table : result.tables()) {
            if (table.id().equals(Table.SETUP)) {
                html.open("dl").raw("\n");
                table.rows()
                        .forEach(row -> html.element("dt", row.get(0))
                                .element("dd", row.get(1))
                                .raw("\n"));
                html.closeLine();
            } else if (table.id().equals(Table.GROUPS)) {
                new Tables(html).write(table);
            } else if (table.id().equals(Changes.TABLE) && Changes.isComparison(result)) {
                html.open("details").element("summary", "What each variant changes");
                new Tables(html).writeRows(table);
                html.closeLine();
            }
        }
    }

    private static final String READING =
            "A property is held, violated, or inconclusive if the run could not decide it. Estimates"
                    + " are over replications: a ± b gives the half-width of the confidence interval, and a [b, c]"
                    + " its limits if it is asymmetric. (in 2 of 20) means that only 2 replications observed the"
                    + " metric. (30 % unfinished) means that a time excludes the 30 % of cases that never"
                    + " finished. The same commit, scenario and seed give the same trace hash.";

    private void contents() {
        html.open("nav", "aria-label", "Contents").open("ul").raw("\n");
        for (int i = 0; i < result.tables().size(); i++) {
            entry("table-" + tableAnchors.get(i), result.tables().get(i).title(), isElsewhere(i));
        }
        entry("variants", "Variants side by side", answer.compared().isEmpty());
        entry("over-time", "Over time", others(true).isEmpty());
        entry("figures", "Figures", others(false).isEmpty());
        entry("properties", "Properties that held", claims.stream().noneMatch(claim -> claim.count(Outcome.HELD) > 0));
        entry("metrics", "Metrics", result.metrics().isEmpty());
        entry("notes", "Notes", result.notes().isEmpty());
        entry("reproduce", "Reproduce this run", false);
        entry("scenario", "Scenario as run", false);
        html.close().closeLine();
    }

    private void entry(String anchor, String title, boolean absent) {
        if (!absent) {
            html.open("li").element("a", title, "href", "#" + anchor).closeLine();
        }
    }

    private void startSection(String anchor, String title) {
        html.open("section", "id", anchor, "aria-labelledby", anchor + "-heading");
        html.element("h2", title, "id", anchor + "-heading").raw("\n");
    }

    /** Whether another part of the page shows what the table does. */
    private boolean isElsewhere(int table) {
        if (List.of(Table.SETUP, Table.GROUPS, Changes.TABLE)
                .contains(result.tables().get(table).id())) {
            return true;
        }
        return result.tables().get(table).id().equals(VARIANTS_TABLE)
                && !answer.compared().isEmpty();
    }

    private void variants() {
        List<Quantity> compared = differing();
        if (answer.compared().isEmpty()) {
            return;
        }
        startSection("variants", "Variants side by side");
        html.element("p", "Means over replications with their confidence intervals.", "class", "caption");
        comparison.write(compared.stream().limit(COMPARED_MAX).toList());
        if (compared.size() > COMPARED_MAX) {
            html.open("details").element("summary", (compared.size() - COMPARED_MAX) + " more");
            comparison.write(compared.subList(COMPARED_MAX, compared.size()));
            html.closeLine();
        }
        comparison.writeSame(answer.compared().stream().filter(Quantity::isSame).toList());
        html.closeLine();
    }

    private void tables() {
        for (int i = 0; i < result.tables().size(); i++) {
            Table table = result.tables().get(i);
            if (isElsewhere(i)) {
                continue;
            }
            startSection("table-" + tableAnchors.get(i), table.title());
            boolean folded = table.id().equals(COVERAGE_TABLE);
            if (folded) {
                html.open("details").element("summary", "Covered and uncovered cases");
            }
            if (answer.tables().contains(i)) {
                new Tables(html).writeCaption(table);
                html.element("p", "This table is at the top of the page.", "class", "caption")
                        .raw("\n");
            } else {
                new Tables(html).write(table);
            }
            if (folded) {
                html.closeLine();
            }
            html.closeLine();
        }
    }

    /** The figures that are not above the rest already. */
    private List<ChartGroup> others(boolean overTime) {
        return figures.without(answer.figures()).stream()
                .filter(group -> figures.isOverTime(group) == overTime)
                .toList();
    }

    private void figures(String anchor, String title, boolean overTime) {
        List<ChartGroup> others = others(overTime);
        if (others.isEmpty()) {
            return;
        }
        startSection(anchor, title);
        html.open("div", "class", "gallery").raw("\n");
        others.forEach(figures::write);
        html.closeLine().closeLine();
    }

    private void notes() {
        if (result.notes().isEmpty()) {
            return;
        }
        startSection("notes", "Notes");
        html.open("ul").raw("\n");
        result.notes().forEach(note -> html.element("li", note).raw("\n"));
        html.close().closeLine();
    }
}
