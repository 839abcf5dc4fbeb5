package io.omerta.reports.html;

import io.omerta.sim.record.Table;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The tables of a run, as they were recorded. */
final class Tables {
    /** A number, perhaps with sign, grouping, interval, power of ten, per cent or what it leaves out; or the sign for no observation. */
    private static final Pattern NUMERIC =
            Pattern.compile("[-−+±<>≤≥≈~]?\\s?(\\d[\\d,. ]*|[∞–—])([eE][-+]?\\d+)?([\\d\\s,.±%×⁻⁰¹²³⁴⁵⁶⁷⁸⁹\\[\\]()−-]*)"
                    + "(in [\\d,]+ of [\\d,]+(; (over )?\\d+ % unfinished)?\\)|(over 99 % )?unfinished\\))?");

    private static final Pattern REPORT = Pattern.compile("(\\.\\./)+[A-Za-z0-9._/-]+/index\\.html");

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
        for (List<String> row : rows) {
            html.open("tr");
            row.forEach(this::cell);
            html.closeLine();
        }
        table.end();
    }

    /** A cell; one that is the relative path of another report leads there, and a long list is folded up behind its first item. */
    private void cell(String cell) {
        String[] items = cell.split("; ");
        if (REPORT.matcher(cell).matches()) {
            html.open("td", "class", "words")
                    .element("a", "report", "href", cell)
                    .close();
        } else if (VIEW.matcher(cell).matches()) {
            html.open("td", "class", "words")
                    .element("a", "play back the run", "href", cell)
                    .close();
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
