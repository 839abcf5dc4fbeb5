package io.omerta.reports.html;

import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Table;
import io.omerta.sim.schema.Quantities;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The tables of a run, as they were recorded. */
final class Tables {
    /** A number, perhaps with sign, grouping, interval, power of ten, per cent or what it leaves out; or the sign for no observation. */
    private static final Pattern NUMERIC =
            Pattern.compile("[-−+±<>≤≥≈~]?\\s?(\\d[\\d,. ]*|[∞–—])([eE][-+]?\\d+)?([\\d\\s,.±%×⁻⁰¹²³⁴⁵⁶⁷⁸⁹\\[\\]()−-]*)"
                    + "(in [\\d,]+ of [\\d,]+(; (over )?\\d+ % unfinished)?\\)|(over 99 % )?unfinished\\))?");

    private static final Map<String, Outcome> OUTCOMES =
            Map.of("held", Outcome.HELD, "violated", Outcome.VIOLATED, "inconclusive", Outcome.INCONCLUSIVE);

    private static final Pattern VIEW = Pattern.compile("view-[a-z0-9-]+\\.html");

    /** Items of a list in a cell, separated by "; ". */
    private static final int ITEMS_SHOWN_MAX = 8;

    private final HtmlWriter html;
    private final DataTable table;

    Tables(HtmlWriter html) {
        this.html = html;
        this.table = new DataTable(html);
    }

    void write(Table shown) {
        writeCaption(shown);
        writeRows(shown);
    }

    void writeCaption(Table shown) {
        html.paragraphs(shown.caption(), "caption");
    }

    void writeRows(Table shown) {
        List<List<String>> rows = shown.rows();
        List<Boolean> numeric = IntStream.range(0, shown.columns().size())
                .mapToObj(column -> isNumeric(rows, column))
                .toList();
        table.start(shown.title(), shown.columns(), numeric);
        List<@Nullable Quantities> quantities = IntStream.range(
                        0, shown.columns().size())
                .mapToObj(column ->
                        Quantities.of(rows.stream().map(row -> row.get(column)).toList()))
                .toList();
        for (int row = 0; row < rows.size(); row++) {
            html.open("tr");
            for (int column = 0; column < quantities.size(); column++) {
                cell(rows.get(row).get(column), quantities.get(column), row);
            }
            html.closeLine();
        }
        table.end();
    }

    /** In a column of quantities a cell also has its value in their common unit, for the script to sort and export. */
    private void cell(String cell, @Nullable Quantities column, int row) {
        if (column == null) {
            cell(cell);
        } else {
            html.element(
                    "td",
                    cell,
                    "class",
                    isNumeric(cell) ? "number" : "words",
                    "data-value",
                    column.values().get(row).toString(),
                    "data-unit",
                    column.unit());
        }
    }

    /** A cell; one that is the relative path of another report leads there, and a long list is folded up behind its first item. */
    private void cell(String cell) {
        String[] items = cell.split("; ");
        if (ReportLinks.isLink(cell)) {
            html.open("td", "class", "link")
                    .element("a", "report", "href", cell)
                    .close();
        } else if (VIEW.matcher(cell).matches()) {
            html.open("td", "class", "link")
                    .element("a", "play back the run", "href", cell)
                    .close();
        } else if (OUTCOMES.containsKey(cell)) {
            html.open("td", "class", "words");
            Badge.write(html, OUTCOMES.get(cell));
            html.close();
        } else if (items.length > ITEMS_SHOWN_MAX) {
            html.open("td", "class", "words")
                    .open("details")
                    .element("summary", items[0] + "; " + items.length + " in all");
            html.open("ul");
            for (String item : items) {
                html.element("li", item);
            }
            html.close().close().close();
        } else {
            html.element("td", cell, "class", isNumeric(cell) ? "number" : "words");
        }
    }

    private static boolean isNumeric(List<List<String>> rows, int column) {
        return !rows.isEmpty()
                && rows.stream().map(row -> row.get(column)).allMatch(cell -> cell.isBlank() || isNumeric(cell));
    }

    static boolean isNumeric(String cell) {
        return NUMERIC.matcher(cell.strip()).matches();
    }
}
