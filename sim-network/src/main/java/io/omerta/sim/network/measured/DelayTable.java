package io.omerta.sim.network.measured;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Delays between hosts, read from a matrix or from a list of pairs.
 *
 * @param hosts names in the order of the table
 * @param delays by pair, in the table's unit: from x hosts + to; NaN from a host to itself where none was measured
 */
record DelayTable(List<String> hosts, double[] delays) {
    private static final int MOST_HOSTS = 20_000;
    private static final int MOST_SHOWN = 3;

    /** How a table is laid out. */
    enum Layout {
        /** A row for each host, with its delay to every host; names in the first row and column, or none. */
        MATRIX,
        /** A row for each pair: from, to, delay. */
        PAIRS
    }

    /**
     * Reads a table.
     *
     * @throws IllegalArgumentException if it is not square, names a host twice, or misses pairs; the message gives the line
     */
    static DelayTable of(Table table) {
        if (table.rows().isEmpty()) {
            throw new IllegalArgumentException("there is no row in it");
        }
        return layout(table) == Layout.PAIRS ? ofPairs(table) : ofMatrix(table);
    }

    /** A row of a pair has a name in its second field, or the table is too long and too narrow to be square. */
    private static Layout layout(Table table) {
        List<Table.Row> rows = table.rows();
        Table.Row last = rows.get(rows.size() - 1);
        if (PairColumns.of(table).headed()) {
            return Layout.PAIRS;
        }
        if (rows.get(0).fields().get(0).isEmpty() || isNamed(table) && hasItsRows(rows)) {
            return Layout.MATRIX;
        }
        boolean square =
                last.fields().size() >= rows.size() - 1 && last.fields().size() <= rows.size();
        boolean named = last.fields().size() >= 3
                && Double.isNaN(table.number(last.fields().get(1)))
                && !last.fields().get(1).isEmpty()
                && !Double.isNaN(table.number(last.fields().get(2)));
        return named || !square && last.fields().size() >= 3 && last.fields().size() <= 6
                ? Layout.PAIRS
                : Layout.MATRIX;
    }

    /** Whether the first row of a matrix has names. */
    private static boolean isNamed(Table table) {
        List<String> header = table.rows().get(0).fields();
        return isNumbered(table)
                || Double.isNaN(table.number(header.get(header.size() - 1)))
                        && Double.isNaN(table.number(header.get(Math.min(1, header.size() - 1))));
    }

    /**
     * Whether the names are numbers: the first row and column are the same behind a corner that is no number. So are those of a
     * symmetric matrix without names that leaves its diagonal open, but its delays do not count up.
     */
    private static boolean isNumbered(Table table) {
        List<Table.Row> rows = table.rows();
        List<String> header = rows.get(0).fields();
        if (rows.size() < 3
                || header.size() != rows.size()
                || rows.get(1).fields().size() < 2) {
            return false;
        }
        String corner = header.get(0);
        boolean mayBeDiagonal =
                Table.isMissing(corner) && Table.isMissing(rows.get(1).fields().get(1));
        double first = table.number(header.get(1));
        return Double.isNaN(table.number(corner))
                && IntStream.range(1, rows.size())
                        .allMatch(i -> header.get(i).equals(rows.get(i).fields().get(0))
                                && (!mayBeDiagonal || first <= 1 && table.number(header.get(i)) == first + i - 1));
    }

    /** Whether the rows below a header are named as its columns are. */
    private static boolean hasItsRows(List<Table.Row> rows) {
        List<String> header = rows.get(0).fields();
        return rows.size() > 2
                && header.contains(rows.get(1).fields().get(0))
                && header.contains(rows.get(2).fields().get(0));
    }

    private static DelayTable ofMatrix(Table table) {
        List<Table.Row> rows = table.rows();
        boolean named = isNamed(table);
        int size = named ? rows.size() - 1 : rows.size();
        limit(size);
        int names = !named ? -1 : columnOfNames(table);
        List<String> hosts = new ArrayList<>();
        Map<String, Integer> places = new LinkedHashMap<>();
        for (int i = 0; i < size; i++) {
            Table.Row row = rows.get(named ? i + 1 : i);
            String host = named ? row.fields().get(Math.min(names, row.fields().size() - 1)) : "node_" + i;
            hosts.add(host);
            if (places.put(host, i) != null) {
                throw new IllegalArgumentException("line " + row.line() + ": a second row for \"" + host + "\"");
            }
        }
        int[] columns =
                named ? columns(table, names, places) : IntStream.range(0, size).toArray();
        double[] delays = new double[size * size];
        for (int from = 0; from < size; from++) {
            Table.Row row = rows.get(named ? from + 1 : from);
            if (row.fields().size() != columns.length) {
                throw new IllegalArgumentException("line " + row.line() + ": the matrix is not square: there are "
                        + size + " rows, and this one has " + (row.fields().size() - (named ? 1 : 0)) + " delays");
            }
            for (int i = 0; i < columns.length; i++) {
                if (columns[i] >= 0) {
                    delays[from * size + columns[i]] = delay(table, row, i);
                }
            }
        }
        return checked(hosts, delays);
    }

    /** The first column, or the last if that is where the rows have no numbers. */
    private static int columnOfNames(Table table) {
        List<String> row =
                table.rows().get(Math.min(1, table.rows().size() - 1)).fields();
        boolean isLast = !Double.isNaN(table.number(row.get(0)))
                && Double.isNaN(table.number(row.get(row.size() - 1)))
                && table.rows().get(0).fields().contains(row.get(row.size() - 1));
        return isLast ? row.size() - 1 : 0;
    }

    /**
     * The host of each field of a row, or -1 for its name and for remarks. The columns may come in another order than the rows,
     * and where nobody named the column of names the header is a field shorter.
     */
    private static int[] columns(Table table, int names, Map<String, Integer> places) {
        Table.Row header = table.rows().get(0);
        List<String> named = new ArrayList<>(header.fields());
        if (named.size() == places.size() && places.keySet().containsAll(named)) {
            named.add(names, "");
        }
        Map<String, Integer> anyCase = new LinkedHashMap<>();
        places.forEach((host, place) -> anyCase.merge(host.toLowerCase(Locale.ROOT), place, (one, two) -> -1));
        int[] columns = new int[named.size()];
        int found = 0;
        for (int i = 0; i < columns.length; i++) {
            String host = named.get(i);
            int place = i == names
                    ? -1
                    : places.getOrDefault(host, anyCase.getOrDefault(host.toLowerCase(Locale.ROOT), -1));
            columns[i] = place;
            found += place < 0 ? 0 : 1;
            if (place < 0 && i != names && hasNumbers(table, i)) {
                if (named.size() == places.size() + 1) {
                    throw new IllegalArgumentException(
                            "line " + header.line() + ": there is a column for \"" + host + "\" and no row");
                }
                found = -columns.length;
            }
        }
        if (found != places.size()) {
            throw new IllegalArgumentException("line " + header.line() + ": the matrix is not square: there are "
                    + places.size() + " rows and " + (named.size() - 1) + " columns");
        }
        return columns;
    }

    private static boolean hasNumbers(Table table, int column) {
        return table.rows().stream()
                .anyMatch(row -> row.fields().size() > column
                        && !Double.isNaN(table.number(row.fields().get(column))));
    }

    /** NaN where the table says that nothing was measured. */
    private static double delay(Table table, Table.Row row, int column) {
        String field = column < row.fields().size() ? row.fields().get(column) : "";
        double delay = table.number(field);
        if (Double.isNaN(delay) && !Table.isMissing(field)) {
            throw new IllegalArgumentException("line " + row.line() + ": \"" + field
                    + "\" is no delay; write a number without a unit or a separator of thousands, such as 1230.5");
        }
        return delay;
    }

    private static DelayTable ofPairs(Table table) {
        PairColumns columns = PairColumns.of(table);
        List<Table.Row> rows = table.rows();
        boolean headed = columns.headed()
                || Double.isNaN(table.number(rows.get(0)
                        .fields()
                        .get(Math.min(2, rows.get(0).fields().size() - 1))));
        Map<String, Integer> places = new LinkedHashMap<>();
        for (Table.Row row : rows.subList(headed ? 1 : 0, rows.size())) {
            if (row.fields().size() < 3) {
                throw new IllegalArgumentException("line " + row.line() + ": a pair has a from, a to and a delay");
            }
            places.putIfAbsent(row.fields().get(columns.from()), places.size());
            places.putIfAbsent(row.fields().get(columns.to()), places.size());
            limit(places.size());
        }
        int size = places.size();
        double[] delays = new double[size * size];
        Arrays.fill(delays, Double.NaN);
        for (Table.Row row : rows.subList(headed ? 1 : 0, rows.size())) {
            int pair = placeOf(row, columns.from(), places) * size + placeOf(row, columns.to(), places);
            double delay = delay(table, row, columns.value());
            if (!Double.isNaN(delays[pair]) && delays[pair] != delay) {
                throw new IllegalArgumentException("line " + row.line() + ": the delay from "
                        + row.fields().get(columns.from()) + " to "
                        + row.fields().get(columns.to()) + " was given before as " + delays[pair]);
            }
            delays[pair] = delay;
        }
        return checked(List.copyOf(places.keySet()), delays);
    }

    private static int placeOf(Table.Row row, int field, Map<String, Integer> places) {
        return Objects.requireNonNull(places.get(row.fields().get(field)));
    }

    private static void limit(int hosts) {
        if (hosts > MOST_HOSTS) {
            throw new IllegalArgumentException("there are more than " + MOST_HOSTS + " hosts");
        }
    }

    /** What was measured in one direction only counts for both. */
    private static DelayTable checked(List<String> hosts, double[] delays) {
        int size = hosts.size();
        if (size < 2) {
            throw new IllegalArgumentException("a network needs at least 2 hosts; this has " + size);
        }
        List<String> missing = new ArrayList<>();
        long count = 0;
        for (int from = 0; from < size; from++) {
            for (int to = 0; to < size; to++) {
                double delay = delays[from * size + to];
                if (from == to || delay > 0 && delay < Double.POSITIVE_INFINITY) {
                    continue;
                }
                double back = delays[to * size + from];
                if (Double.isNaN(delay) && back > 0) {
                    delays[from * size + to] = back;
                } else if (count++ < MOST_SHOWN) {
                    missing.add(
                            hosts.get(from) + " to " + hosts.get(to) + (Double.isNaN(delay) ? "" : " (" + delay + ")"));
                }
            }
        }
        if (count > 0) {
            throw new IllegalArgumentException("there is no delay above 0 for " + count
                    + (count == 1 ? " pair: " : " pairs: ") + String.join(", ", missing)
                    + (count > MOST_SHOWN ? ", ..." : ""));
        }
        return new DelayTable(hosts, delays);
    }
}
