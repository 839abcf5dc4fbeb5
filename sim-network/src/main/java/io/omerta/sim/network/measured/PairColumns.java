package io.omerta.sim.network.measured;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Where a table of pairs has the ends of each, and its value: where its header says so, else in the first three columns.
 *
 * @param headed whether the first row names the columns
 */
public record PairColumns(boolean headed, int from, int to, int value) {
    private static final List<String> FROM = List.of("from", "source", "src", "origin", "node1", "host1");
    private static final List<String> TO = List.of("to", "target", "destination", "dst", "dest", "node2", "host2");
    private static final Pattern DELAY = Pattern.compile("(delay|rtt|latency)\\W*(ms|us|s)?\\W*");
    private static final PairColumns USUAL = new PairColumns(false, 0, 1, 2);

    /** The columns of a table by the names that its first row may have. */
    public static PairColumns of(Table table) {
        if (table.rows().isEmpty()) {
            return USUAL;
        }
        List<String> header = table.rows().get(0).fields().stream()
                .map(field -> field.toLowerCase(Locale.ROOT).replaceAll("[ _-]", ""))
                .toList();
        int from = find(header, FROM);
        int to = find(header, TO);
        boolean values = header.stream().anyMatch(field -> !Double.isNaN(table.number(field)));
        return from < 0 || to < 0 || values ? USUAL : new PairColumns(true, from, to, value(table, header, from, to));
    }

    private static int find(List<String> header, List<String> names) {
        return names.stream()
                .mapToInt(header::indexOf)
                .filter(i -> i >= 0)
                .findFirst()
                .orElse(-1);
    }

    /**
     * The column that is named as a delay; else the first besides the ends that has a number somewhere, or the first besides
     * them. Columns before the ends come last: that is where tables have the number or the time of a row.
     */
    private static int value(Table table, List<String> header, int from, int to) {
        int columns = header.size();
        for (int i = 0; i < columns; i++) {
            if (DELAY.matcher(header.get(i)).matches()) {
                return i;
            }
        }
        for (int i = 0; i < columns; i++) {
            int column = (Math.min(from, to) + i) % columns;
            if (column != from
                    && column != to
                    && table.rows().stream()
                            .anyMatch(row -> row.fields().size() > column
                                    && !Double.isNaN(table.number(row.fields().get(column))))) {
                return column;
            }
        }
        return IntStream.range(0, columns)
                .filter(i -> i != from && i != to)
                .findFirst()
                .orElse(columns);
    }
}
