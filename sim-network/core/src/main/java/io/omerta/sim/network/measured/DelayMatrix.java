package io.omerta.sim.network.measured;

import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Reads delays that are laid out with a row and a column for each host. */
final class DelayMatrix {
    /** Rows that are compared with a possible header. */
    private static final int ROWS_COMPARED = 3;

    private DelayMatrix() {}

    /** Whether a row names the rows below it. */
    static boolean isHeader(Table.Row row, List<Table.Row> below) {
        if (below.isEmpty()) {
            return false;
        }
        if (isNumbered(row, below)) {
            return true;
        }
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        row.fields().stream().filter(field -> !field.isEmpty()).forEach(names::add);
        Predicate<String> isName = field -> !Numbers.isQuantity(field) && !Table.isMissing(field);
        // Rows of pairs have two names, which a first pair without a delay must not be the header of.
        return names.stream().noneMatch(Numbers::isQuantity)
                && below.get(0).fields().stream().limit(2).filter(isName).count() < 2
                && below.stream()
                        .limit(ROWS_COMPARED)
                        .anyMatch(each -> names.contains(each.field(0))
                                || names.contains(each.field(each.fields().size() - 1)));
    }

    /**
     * Whether the first row and column have the same names, which may be numbers, behind a corner that is no number. So has a
     * symmetric matrix without names whose diagonal is empty, which only the key {@code header} can tell from it.
     */
    private static boolean isNumbered(Table.Row row, List<Table.Row> below) {
        int size = row.fields().size() - 1;
        if (size < 2 || size > below.size() || below.size() > size + 2 || Numbers.isQuantity(row.field(0))) {
            return false;
        }
        List<String> names = row.fields().subList(1, size + 1);
        boolean mayBeDiagonal = Table.isMissing(row.field(0))
                && Table.isMissing(below.get(0).field(1))
                && Numbers.isQuantity(names.get(0))
                && !names.contains("0");
        return !mayBeDiagonal
                && new TreeSet<>(names)
                        .equals(new TreeSet<>(below.stream()
                                .limit(size)
                                .map(each -> each.field(0))
                                .toList()));
    }

    /** Whether a table is a matrix and not a list of pairs. */
    static boolean fits(Sheet sheet) {
        Table.Row header = sheet.header();
        List<Table.Row> rows = sheet.rows();
        if (header != null) {
            return !Layout.DELAYS.hasNames(header, sheet.options())
                    && (isHeader(header, rows)
                            || header.fields().contains(rows.get(0).field(0)));
        }
        if (!sheet.options().columns().isEmpty()
                || rows.stream().anyMatch(row -> !Numbers.isQuantity(row.field(0)) && !Table.isMissing(row.field(0)))) {
            return false;
        }
        int width = sheet.headings().size();
        boolean noDiagonal = IntStream.range(0, rows.size())
                .mapToObj(i -> rows.get(i).field(i))
                .allMatch(cell -> Table.isMissing(cell) || cell.matches("0([.,]0*)?"));
        if (width == 3 && rows.size() == 3 && !noDiagonal) {
            throw new DataError(
                    sheet.line(),
                    "this may be a matrix of three hosts or a list of three pairs",
                    "add a header, or for pairs set columns: {delay: column 3}");
        }
        return width == rows.size() || width < 3 || width > 6;
    }

    static DelayTable read(Sheet sheet, DelayTable.Options options, FileNotes notes) {
        List<Table.Row> rows = sheet.rows();
        Table.Row header = sheet.header();
        int size = rows.size();
        DelayTable.limit(size);
        int names = header == null ? -1 : columnOfNames(header, rows.get(0));
        HostNames hosts = new HostNames();
        for (int i = 0; i < size; i++) {
            Table.Row row = rows.get(i);
            if (hosts.add(header == null ? "node_" + i : row.field(names), row.line()) != i) {
                throw new DataError(row.line(), "a second row for " + FileNotes.quote(row.field(names)), "remove one");
            }
        }
        int[] columns = header == null
                ? IntStream.range(0, size).toArray()
                : columns(sheet, header, names, hosts, options.gaps() != null, notes);
        for (Table.Row row : rows) {
            if (row.fields().size() != columns.length) {
                throw new DataError(
                        row.line(),
                        "the matrix is not square: there are " + size + " rows, and this one has "
                                + (row.fields().size() - (header == null ? 0 : 1)) + " delays",
                        "give every row a field for each host");
            }
        }
        Heading corner =
                Heading.of(header != null && header.fields().size() == columns.length ? header.field(names) : "");
        DelayTable.refuseContradiction("the corner", corner, "the corner", options, sheet.line());
        Values values = sheet.times("delay", corner.unit() != null ? corner : Heading.of(""));
        DelayTable.limit(hosts.size());
        double[] delays = new double[hosts.size() * hosts.size()];
        Arrays.fill(delays, Double.NaN);
        for (int from = 0; from < size; from++) {
            for (int i = 0; i < columns.length; i++) {
                if (columns[i] >= 0) {
                    delays[from * hosts.size() + columns[i]] =
                            DelayTable.delay(values, rows.get(from), i, from == columns[i], options);
                }
            }
        }
        notes.say("a matrix, " + values.description());
        if (options.repeated() != null || !sheet.options().columns().isEmpty()) {
            notes.warn(
                    new Warning(WarningId.UNUSED_SETTING, "the keys columns and repeated have no effect on a matrix"));
        }
        return new DelayTable(hosts.names(), delays, List.of());
    }

    /** The first column, or the last if that is where the rows have no numbers. */
    private static int columnOfNames(Table.Row header, Table.Row row) {
        int last = row.fields().size() - 1;
        return !header.fields().contains(row.field(0))
                        && !Numbers.isQuantity(row.field(last))
                        && !row.field(last).isEmpty()
                        && header.fields().contains(row.field(last))
                ? last
                : 0;
    }

    /**
     * The host of each field of a row, or -1 for its name and for remarks. The columns may come in another order than the rows, a
     * header may be in capitals, and where the column of names has no name the header is a field shorter.
     *
     * @param mayHaveGaps whether a host may lack its row or its column; it is added to the hosts if it has only a column
     */
    private static int[] columns(
            Sheet sheet, Table.Row header, int names, HostNames hosts, boolean mayHaveGaps, FileNotes notes) {
        Map<String, Integer> anyCase = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        hosts.names().forEach(host -> anyCase.put(host, anyCase.size()));
        List<String> named = new ArrayList<>(header.fields());
        if (named.size() == sheet.rows().get(0).fields().size() - 1
                && named.stream().allMatch(anyCase::containsKey)) {
            named.add(Math.min(names, named.size()), "");
        }
        int[] columns = new int[named.size()];
        int rows = hosts.size();
        BitSet found = new BitSet();
        List<String> remarks = new ArrayList<>();
        for (int i = 0; i < columns.length; i++) {
            String host = named.get(i);
            columns[i] = i == names ? -1 : anyCase.getOrDefault(host, -1);
            if (columns[i] >= 0) {
                found.set(columns[i]);
            } else if (i != names && !sheet.hasNumbers(i)) {
                remarks.add(host);
            } else if (i != names && hosts.find(host, header.line()) < 0 && named.size() == rows + 1) {
                throw new DataError(
                        header.line(),
                        "there is a column for " + FileNotes.quote(host) + " and no row",
                        "name rows and columns alike");
            } else if (i != names && mayHaveGaps) {
                columns[i] = hosts.add(host, header.line());
                found.set(columns[i]);
            }
        }
        if (found.cardinality() != named.size() - 1 - remarks.size() || (!mayHaveGaps && found.cardinality() != rows)) {
            throw new DataError(
                    header.line(),
                    "the matrix is not square: there are " + rows + " rows and " + (named.size() - 1) + " columns",
                    "give each host one row and one column" + (mayHaveGaps ? "" : ", or " + Gaps.REMEDY));
        }
        List<String> oneSided = IntStream.range(0, hosts.size())
                .filter(host -> host >= rows || !found.get(host))
                .mapToObj(hosts.names()::get)
                .toList();
        if (!oneSided.isEmpty()) {
            notes.warn("only a row or only a column names " + FileNotes.list(oneSided) + "; each counts as a host");
        }
        notes.unused("columns", remarks, any -> false, "");
        return columns;
    }
}
