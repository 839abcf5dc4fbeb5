package io.omerta.sim.network.measured;

import de.siegmar.fastcsv.reader.CommentStrategy;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.CsvRecordHandler;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A table of text as people save it: fields between commas, semicolons, tabs, bars or blanks, perhaps in quotes. Empty lines, empty
 * columns and lines that begin with # are left out. Accents are composed, however a system writes them, so that equal names are
 * equal texts.
 *
 * @param rows at least their non-empty fields, without blanks around them
 * @param decimalCommas whether a comma can stand in a number, because it does not part fields
 */
public record Table(List<Row> rows, boolean decimalCommas) {
    /** Of the heap, for a short row whose fields recur in other rows. */
    static final int ROW_BYTES = 110;

    private static final Pattern WORD = Pattern.compile("\"[^\"]*+\"|[^ \\t]++");
    private static final Set<String> MISSING =
            new TreeSet<>(List.of("", "-", "na", "n/a", "nan", "null", "none", "*", "#n/a"));
    private static final String SEPARATORS = "\t;|,";
    private static final int LINES_SAMPLED = 60;

    /** Of a row; the largest matrix has a fifth as many. */
    private static final int MOST_FIELDS = 100_000;

    /** Different texts of which one copy is kept. */
    private static final int MOST_KNOWN = 100_000;

    /** The line by which Excel is told the separator. */
    private static final Pattern SEPARATOR_LINE =
            Pattern.compile("\\A\\R*\"?sep=(.)\"?[;,\\t]*(\\R|\\z)", Pattern.CASE_INSENSITIVE);

    /**
     * One line.
     *
     * @param line its number in the file, from 1
     */
    public record Row(long line, List<String> fields) {
        /** A field; empty if the row has none there. */
        public String field(int column) {
            return column >= 0 && column < fields.size() ? fields.get(column) : "";
        }
    }

    static Table of(String original, char separator) {
        String text = Normalizer.normalize(original, Normalizer.Form.NFC)
                .replace('\u00a0', ' ')
                .replace('\u202f', ' ')
                .replace('\u2212', '-');
        Matcher said = SEPARATOR_LINE.matcher(text);
        if (said.lookingAt()) {
            // The line stays, as an empty one, so that those after it keep their numbers.
            text = "\n" + text.substring(said.end());
        }
        return separator == ' ' ? new Table(blankSeparated(text), true) : separatedBy(separator, text);
    }

    /** The separator of most of the first lines, or of the last two of them: titles may have any or none. */
    static char separator(String text) {
        Matcher said = SEPARATOR_LINE.matcher(text);
        if (said.lookingAt() && "\"#".indexOf(said.group(1).charAt(0)) < 0) {
            return said.group(1).charAt(0);
        }
        List<String> lines = text.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .limit(LINES_SAMPLED)
                .map(line -> line.replaceAll("\"[^\"]*+\"", ""))
                .toList();
        for (char separator : SEPARATORS.toCharArray()) {
            Predicate<String> has = line -> line.indexOf(separator) >= 0;
            if (2 * lines.stream().filter(has).count() > lines.size()
                    || lines.stream().skip(Math.max(0, lines.size() - 2)).allMatch(has)) {
                return separator;
            }
        }
        return ' ';
    }

    private static Table separatedBy(char separator, String text) {
        return new Table(withoutEmptyColumns(separated(text, separator)), separator != ',');
    }

    /** A column without a name may still have values, such as that of the names of a matrix. */
    private static List<Row> withoutEmptyColumns(List<Row> rows) {
        int columns = rows.stream().mapToInt(row -> row.fields().size()).max().orElse(0);
        for (int i = columns - 1; i >= 0; i--) {
            int column = i;
            if (rows.stream()
                    .allMatch(row -> row.fields().size() <= column
                            || row.fields().get(column).isEmpty())) {
                rows.stream()
                        .filter(row -> row.fields().size() > column)
                        .forEach(row -> row.fields().remove(column));
            }
        }
        return rows;
    }

    private static List<Row> separated(String text, char separator) {
        List<Row> rows = new ArrayList<>();
        Map<String, String> known = new LinkedHashMap<>();
        CsvRecord last = null;
        try {
            for (CsvRecord row : CsvReader.builder()
                    .fieldSeparator(separator)
                    .commentStrategy(CommentStrategy.SKIP)
                    .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                    .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                    .trimWhitespacesAroundQuotes(true)
                    .build(CsvRecordHandler.of(limits -> limits.maxFields(MOST_FIELDS)), text)) {
                last = row;
                List<String> fields = new ArrayList<>(row.getFieldCount());
                row.getFields().forEach(field -> fields.add(shared(field.strip(), known)));
                if (!fields.stream().allMatch(String::isEmpty)) {
                    rows.add(new Row(row.getStartingLineNumber(), fields));
                }
            }
        } catch (CsvParseException e) {
            throw new DataError(
                    last == null ? 1 : last.getStartingLineNumber() + 1,
                    "the row cannot be read: "
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
                    "check its quotes and separators");
        }
        // The reader takes the rest of the file for the content of such a field.
        if (last != null
                && last.getField(last.getFieldCount() - 1).strip().lines().count() > 1
                && !text.stripTrailing().endsWith("\"")) {
            throw new DataError(last.getStartingLineNumber(), "a quote is never closed", "close it or remove it");
        }
        return rows;
    }

    /** A list of pairs names each host thousands of times. */
    private static String shared(String field, Map<String, String> known) {
        return known.size() < MOST_KNOWN ? known.computeIfAbsent(field, any -> any) : known.getOrDefault(field, field);
    }

    private static List<Row> blankSeparated(String text) {
        Map<String, String> known = new LinkedHashMap<>();
        List<Row> rows = new ArrayList<>();
        long number = 0;
        for (String line : (Iterable<String>) text.lines()::iterator) {
            number++;
            if (!line.isBlank() && !line.startsWith("#")) {
                rows.add(new Row(
                        number,
                        WORD.matcher(line.strip())
                                .results()
                                .map(word -> shared(unquoted(word.group()), known))
                                .toList()));
            }
        }
        return rows;
    }

    /** Whether a field says that there is no value. */
    static boolean isMissing(String field) {
        return MISSING.contains(field.toLowerCase(Locale.ROOT));
    }

    private static String unquoted(String field) {
        return field.length() > 1 && field.startsWith("\"") && field.endsWith("\"")
                ? field.substring(1, field.length() - 1).strip()
                : field;
    }
}
