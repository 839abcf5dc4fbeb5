package io.omerta.sim.network.measured;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How one file writes numbers. "1,230" may be about one or about a thousand: the other numbers of the file or the key {@code decimal}
 * decide, and otherwise it is refused.
 *
 * @param mark the decimal mark; null if nothing shows it
 * @param declared whether the scenario gives the mark; only then, or in a number with both marks, may the other one separate thousands
 * @param pointsDoubtful whether the file comes from where points separate thousands, as semicolons between fields suggest
 */
public record Numbers(@Nullable Mark mark, boolean declared, boolean pointsDoubtful) {
    /** As programs write them. */
    public static final Numbers PLAIN = new Numbers(Mark.POINT, false, false);

    private static final Pattern DECIMAL =
            Pattern.compile("[+-]?([0-9]++\\.?[0-9]*+|\\.[0-9]++)([eE][+-]?[0-9]{1,3})?");
    private static final Pattern ONE_MARK = Pattern.compile("[+-]?[0-9]*+[.,][0-9]++");
    private static final Pattern GROUPED =
            Pattern.compile("[+-]?[1-9][0-9]{0,2}([.,])[0-9]{3}(\\1[0-9]{3}){0,5}((?!\\1)[.,][0-9]+)?");
    private static final Pattern SPACED = Pattern.compile("[+-]?[0-9]{1,3}([ '][0-9]{3}){1,6}([.,][0-9]+)?");
    private static final int MOST_SAMPLED = 20_000;

    /** What stands before the decimals. */
    public enum Mark {
        POINT,
        COMMA
    }

    static Numbers of(List<Table.Row> rows, char separator, @Nullable Mark declared) {
        if (declared != null) {
            return new Numbers(declared, true, false);
        }
        List<Mark> seen = rows.stream()
                .flatMap(row -> row.fields().stream())
                .limit(MOST_SAMPLED)
                .map(field -> field.substring(0, end(field)))
                .filter(digits -> ONE_MARK.matcher(digits).matches()
                        && !GROUPED.matcher(digits).matches())
                .map(digits -> digits.contains(",") ? Mark.COMMA : Mark.POINT)
                .distinct()
                .toList();
        return new Numbers(
                seen.size() == 1 ? seen.get(0) : null,
                false,
                seen.contains(Mark.COMMA) || (seen.isEmpty() && separator == ';'));
    }

    /** Where the number of a cell ends and its unit may begin. */
    static int end(String cell) {
        int end = cell.length();
        while (end > 0 && (cell.charAt(end - 1) < '0' || cell.charAt(end - 1) > '9') && cell.charAt(end - 1) != '.') {
            end--;
        }
        return end;
    }

    /** Whether a cell is a number in some notation, with or without a unit. */
    public static boolean isQuantity(String cell) {
        int end = end(cell);
        String digits = cell.substring(0, end);
        return end > 0
                && Stream.of(DECIMAL, ONE_MARK, GROUPED, SPACED)
                        .anyMatch(form -> form.matcher(digits).matches())
                && (end == cell.length() || Unit.of(cell.substring(end).strip()) != null);
    }

    static boolean hasUnit(String cell) {
        return isQuantity(cell) && end(cell) < cell.length();
    }

    /** Whether a cell is a number with a unit of this kind. */
    public static boolean hasUnit(String cell, Unit.Kind kind) {
        Unit unit = isQuantity(cell) ? Unit.of(cell.substring(end(cell)).strip()) : null;
        return unit != null && unit.kind() == kind;
    }

    /**
     * The value of a number without a unit; NaN if it is none.
     *
     * @throws DataError if it can be read in two ways
     */
    public double parse(String text, long line) {
        String digits = text;
        if (text.indexOf(',') >= 0 || pointsDoubtful || declared) {
            Matcher grouped = GROUPED.matcher(text);
            if (grouped.matches() && mark != (grouped.group(1).equals(",") ? Mark.COMMA : Mark.POINT)) {
                if (declared || grouped.group(3) != null) {
                    digits = text.replace(grouped.group(1), "");
                } else if (ONE_MARK.matcher(text).matches()) {
                    throw new DataError(
                            line,
                            "in " + FileNotes.quote(text) + " the mark may separate decimals or thousands",
                            "set decimal: point or decimal: comma");
                }
            }
        }
        if ((text.indexOf(' ') >= 0 || text.indexOf('\'') >= 0)
                && SPACED.matcher(text).matches()) {
            digits = text.replace(" ", "").replace("'", "");
        }
        digits = digits.replace(',', '.');
        return DECIMAL.matcher(digits).matches() ? Double.parseDouble(digits) : Double.NaN;
    }
}
