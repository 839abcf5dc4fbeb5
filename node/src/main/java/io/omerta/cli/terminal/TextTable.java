package io.omerta.cli.terminal;

import io.omerta.sim.record.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Cells in aligned columns.
 *
 * @param rows rows of equal length
 * @param right for each column, whether it is aligned right, as numbers are
 */
public record TextTable(List<List<String>> rows, List<Boolean> right) {
    private static final String INDENT = "  ";
    private static final String GAP = "  ";
    private static final int WIDEST_FILE_COLUMNS = 160;

    /** The table with its headings as first row; the first column names the rows, columns of words keep to the left. */
    public static TextTable of(Table table) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(table.columns());
        rows.addAll(table.rows());
        return new TextTable(
                rows,
                IntStream.range(0, table.columns().size())
                        .mapToObj(column ->
                                column > 0 && table.rows().stream().noneMatch(row -> isWords(row.get(column))))
                        .toList());
    }

    private static boolean isWords(String cell) {
        return !cell.isEmpty() && Character.isLetter(cell.codePointAt(0));
    }

    /** Width that a table may take: that of the terminal, or what is still easy to read in a file. */
    public static int widthColumns(Terminal terminal) {
        return terminal.out().interactive() ? terminal.widthColumns() : WIDEST_FILE_COLUMNS;
    }

    /**
     * Prints the table; where it is too wide, in parts below each other, each with the first columns again that tell its rows
     * apart.
     */
    public void print(Terminal.Channel channel, int widthColumns) {
        int columns = right.size();
        int[] widths = IntStream.range(0, columns).map(this::width).toArray();
        int names = names();
        int widthOfNames =
                IntStream.range(0, names).map(column -> widths[column]).sum() + GAP.length() * (names - 1);
        int from = names;
        while (from < columns) {
            int to = from;
            int used = INDENT.length() + widthOfNames;
            do {
                used += GAP.length() + widths[to];
                to++;
            } while (to < columns && used + GAP.length() + widths[to] <= widthColumns);
            if (from > names) {
                channel.println("");
            }
            printPart(channel, widths, names, from, to);
            from = to;
        }
    }

    /** How many columns it takes to tell all rows apart, such as two for a sweep with two axes; one if none can. */
    private int names() {
        for (int names = 1; names < right.size(); names++) {
            int count = names;
            if (rows.stream().map(row -> row.subList(0, count)).distinct().count() == rows.size()) {
                return names;
            }
        }
        return 1;
    }

    private void printPart(Terminal.Channel channel, int[] widths, int names, int from, int to) {
        for (List<String> row : rows) {
            String line = IntStream.concat(IntStream.range(0, names), IntStream.range(from, to))
                    .mapToObj(column -> padded(row.get(column), widths[column], right.get(column)))
                    .collect(Collectors.joining(GAP, INDENT, ""));
            channel.println(line.stripTrailing());
        }
    }

    private int width(int column) {
        return rows.stream().mapToInt(row -> length(row.get(column))).max().orElse(0);
    }

    private static String padded(String cell, int width, boolean right) {
        String blanks = " ".repeat(width - length(cell));
        return right ? blanks + cell : cell + blanks;
    }

    private static int length(String cell) {
        return cell.codePointCount(0, cell.length());
    }
}
