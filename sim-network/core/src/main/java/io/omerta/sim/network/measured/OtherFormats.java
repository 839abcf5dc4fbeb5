package io.omerta.sim.network.measured;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Recognises common files that are not the table that is wanted, so that the message names the cause. */
public final class OtherFormats {
    private static final Pattern JSON = Pattern.compile("\\s*+(\\{\\s*+[\"}]|\\[\\s*+[\\[{\"\\]])");
    private static final Pattern BIT = Pattern.compile("[01](\\.0*+(e\\+00)?)?|True|False");
    private static final Pattern ZERO = Pattern.compile("0(\\.0*+(e\\+00)?)?|False");

    private OtherFormats() {}

    /** Refuses JSON, and shows the header and a row of the table to write. */
    public static void refuseJson(String text, String header, String row) {
        if (JSON.matcher(text).lookingAt()) {
            throw new DataError(0, "this is JSON, which is not read", remedy(header, row));
        }
    }

    /** Refuses a square table of zeros and ones, or of weights around an empty diagonal, with or without names. */
    public static void refuseAdjacencyMatrix(Sheet sheet) {
        Table.Row header = sheet.header();
        List<Table.Row> rows = sheet.rows();
        if (!sheet.options().columns().isEmpty()
                || (header != null && Layout.LINKS.hasNames(header, sheet.options()))) {
            return;
        }
        if (isMatrix(rows)) {
            throw new DataError(
                    sheet.line(),
                    "this is an adjacency matrix, which is not read as a graph",
                    remedy("from,to", "0,1")
                            + ", one for each link; a matrix of delays belongs in network.preset.delays");
        }
    }

    private static boolean isMatrix(List<Table.Row> rows) {
        int size = rows.size();
        int names = size < 3 ? -1 : rows.get(0).fields().size() - size;
        if (names < 0 || names > 1 || rows.stream().anyMatch(row -> row.fields().size() != size + names)) {
            return false;
        }
        Predicate<String> isEmpty = ZERO.asMatchPredicate().or(Table::isMissing);
        return IntStream.range(0, size).allMatch(i -> isEmpty.test(rows.get(i).field(i + names)))
                || (size > 3
                        && rows.stream()
                                .flatMap(row -> row.fields().stream().skip(names))
                                .allMatch(BIT.asMatchPredicate()));
    }

    private static String remedy(String header, String row) {
        return "write a table with the header \"" + header + "\" and rows such as \"" + row + "\"";
    }
}
