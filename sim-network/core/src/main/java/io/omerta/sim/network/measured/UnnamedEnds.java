package io.omerta.sim.network.measured;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the ends of pairs in a table that calls no column "from" or "to". The first column may number the rows instead. */
final class UnnamedEnds {
    private static final String KEY = "(id|name|pub|pubkey|key)";
    private static final int COLUMNS_COMPARED = 12;

    /** Two columns that share fewer values say nothing about each other. */
    private static final int LEAST_SHARED = 3;

    private UnnamedEnds() {}

    /**
     * The two columns.
     *
     * @throws DataError if the values contradict the first two
     */
    static int[] of(Sheet sheet, FileNotes notes) {
        int[] first = called(sheet, "(node|host)[1a]" + KEY);
        int[] second = called(sheet, "(node|host)[2b]" + KEY);
        if (first.length == 1 && second.length == 1) {
            return new int[] {first[0], second[0]};
        }
        // pandas and R save their index in a column without a name.
        int from = mayBeEnd(sheet, 2) && sheet.headings().get(0).is("|unnamed0|index") ? 1 : 0;
        if (from + 2 < sheet.headings().size()
                && values(sheet, from).size() == sheet.rows().size()) {
            refuseBetterPair(sheet, from);
            warnOfStar(sheet, from, notes);
        }
        return new int[] {from, from + 1};
    }

    private static void refuseBetterPair(Sheet sheet, int from) {
        double taken = overlap(sheet, from);
        for (int column = from + 1; column < COLUMNS_COMPARED; column++) {
            if (mayBeEnd(sheet, column) && mayBeEnd(sheet, column + 1) && overlap(sheet, column) > taken) {
                List<String> names = Heading.texts(sheet.headings());
                throw new DataError(
                        sheet.line(),
                        "it is not clear which columns are the ends of each pair: " + FileNotes.quote(names.get(from))
                                + " differs in every row, like a row number",
                        "choose them, such as columns: {from: " + FileNotes.quote(names.get(column)) + ", to: "
                                + FileNotes.quote(names.get(column + 1)) + "}");
            }
        }
    }

    /** The ends of a star or a bipartite graph share no values, so the values cannot tell them from a row number. */
    private static void warnOfStar(Sheet sheet, int from, FileNotes notes) {
        if (sheet.rows().size() > 1
                && mayBeEnd(sheet, from + 2)
                && (sheet.header() != null || !sheet.hasNumbers(from + 2))
                && Collections.disjoint(values(sheet, from), values(sheet, from + 1))) {
            notes.warn(
                    FileNotes.quote(sheet.headings().get(from).text())
                            + " was taken for one end of each pair, but may be a row number; choose the ends with columns: {from: NAME, to: NAME}");
        }
    }

    private static int[] called(Sheet sheet, String regex) {
        return sheet.unused().filter(i -> sheet.headings().get(i).is(regex)).toArray();
    }

    private static boolean mayBeEnd(Sheet sheet, int column) {
        if (column >= sheet.headings().size()) {
            return false;
        }
        Heading heading = sheet.headings().get(column);
        return !heading.shapesNetwork()
                && !heading.has("min|max|avg|mean|median")
                && heading.unit() == null
                && !sheet.options().isChosen(heading);
    }

    /** The Jaccard index of the values in a column and the next. */
    private static double overlap(Sheet sheet, int column) {
        Set<String> one = values(sheet, column);
        Set<String> other = values(sheet, column + 1);
        long shared = one.stream().filter(other::contains).count();
        return shared < LEAST_SHARED ? 0 : (double) shared / (one.size() - shared + other.size());
    }

    private static Set<String> values(Sheet sheet, int column) {
        return sheet.rows().stream().map(row -> row.field(column)).collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
