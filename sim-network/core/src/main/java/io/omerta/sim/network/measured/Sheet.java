package io.omerta.sim.network.measured;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The header and the data rows of a table, without what people put around them: titles, a row of units, rules, repeated headers and
 * totals. Delays, hosts, links and sessions are all read through it. It remembers which columns were asked for.
 */
public final class Sheet {
    /** Rows among which the header is looked for. */
    private static final int MOST_TITLES = 30;

    private static final Pattern RULE = Pattern.compile("([-=_:+*]{3,}|```\\w*)?");
    private static final Pattern TOTAL = Pattern.compile("(?i)(grand |sub)?totals?:?|sum|average|mean");
    private static final Pattern COMMENT = Pattern.compile("[#%].*|\\s*");

    /** A word after "in", "unit:" or a bracket, which may be a unit; "in US cities" has none. */
    private static final Pattern TITLE_UNIT =
            Pattern.compile("(?<=\\bin |[Uu]nits?:? |[(\\[])(?!US)\\p{L}+|(?i:micro|nano|milli)seconds");

    private final TableOptions options;
    private final FileNotes notes;
    private final Table.@Nullable Row header;
    private final Table.@Nullable Row units;
    private final List<Table.Row> rows = new ArrayList<>();
    private final List<Heading> headings;
    private final String title;
    private final Numbers numbers;
    private final BitSet used = new BitSet();

    /** Recognises the header of one kind of table. */
    @FunctionalInterface
    public interface HeaderTest {
        /** Whether a row is the header of those below it. */
        boolean test(Table.Row row, List<Table.Row> below);
    }

    /**
     * Reads a table.
     *
     * @param leastFields rows at the top with fewer filled fields are titles, even if there is no header
     */
    public Sheet(String text, int leastFields, HeaderTest known, TableOptions options, FileNotes notes) {
        this.options = options;
        this.notes = notes;
        char separator = Table.separator(text);
        List<Table.Row> all = new ArrayList<>(Table.of(text, separator).rows());
        all.removeIf(row -> isRule(row) || (row.field(0).startsWith("%") && row.line() <= MOST_TITLES));
        HeaderTest test = (row, below) -> filled(row) > 1
                && (known.test(row, below)
                        || (!options.columns().isEmpty()
                                && headings(row).stream().anyMatch(options::isChosen)));
        int found = first(all, i -> test.test(all.get(i), all.subList(i + 1, all.size())));
        // A header below data is a row of that data, such as one with a word in place of a number.
        if (found > 0 && isData(all.get(found - 1), all.get(found), leastFields)) {
            found = -1;
        }
        int titles = found >= 0
                ? found
                : Math.max(
                        0,
                        first(all, i -> filled(all.get(i)) >= Math.min(leastFields, filled(all.get(all.size() - 1)))));
        List<String> comments =
                text.lines().takeWhile(COMMENT.asMatchPredicate()).toList();
        List<Table.Row> body = all.subList(found >= 0 ? found + 1 : titles, all.size());
        header = found >= 0 ? all.get(found) : commentedHeader(comments, separator, test, body);
        title = Stream.concat(comments.stream(), all.stream().limit(titles).flatMap(row -> row.fields().stream()))
                .collect(Collectors.joining(" "));
        if (titles > 0) {
            notes.say(FileNotes.count(titles, "title row") + " skipped");
        }
        units = header != null && !body.isEmpty() && isUnits(body.get(0)) ? body.get(0) : null;
        keep(body.subList(units == null ? 0 : 1, body.size()));
        headings = header == null ? numbered(rows) : withUnits(header, units);
        numbers = Numbers.of(rows, separator, options.decimal());
    }

    private static int first(List<Table.Row> rows, IntPredicate test) {
        return IntStream.range(0, Math.min(rows.size(), MOST_TITLES))
                .filter(test)
                .findFirst()
                .orElse(-1);
    }

    private static long filled(Table.Row row) {
        return row.fields().stream().filter(field -> !field.isEmpty()).count();
    }

    private static boolean isData(Table.Row row, Table.Row header, int leastFields) {
        return filled(row) >= Math.max(leastFields, filled(header))
                && (row.fields().stream().skip(2).anyMatch(Numbers::isQuantity)
                        || row.fields().stream()
                                .allMatch(field -> !field.isEmpty() && Numbers.end(field) == field.length()));
    }

    private static boolean isRule(Table.Row row) {
        return (row.field(0).isEmpty()
                        || !Character.isLetterOrDigit(row.field(0).charAt(0)))
                && row.fields().stream().allMatch(RULE.asMatchPredicate());
    }

    /** Many tools write the header as the last comment before the data. */
    private static Table.@Nullable Row commentedHeader(
            List<String> comments, char separator, HeaderTest test, List<Table.Row> body) {
        for (int i = comments.size() - 1; i >= Math.max(0, comments.size() - MOST_TITLES) && !body.isEmpty(); i--) {
            for (Table.Row row : Table.of(comments.get(i).replaceFirst("^[#%]+ *", ""), separator)
                    .rows()) {
                if (row.fields().size() == body.get(0).fields().size() && test.test(row, body)) {
                    return new Table.Row(i + 1, row.fields());
                }
            }
        }
        return null;
    }

    /** The column of hosts has no unit, which tells such a row from a link between the hosts "us" and "s". */
    private static boolean isUnits(Table.Row row) {
        Predicate<String> isBlank = field -> Table.isMissing(field) || field.matches("(?i)units?");
        return (row.fields().stream().anyMatch(field -> field.matches("[(\\[].*"))
                        || row.fields().stream().limit(2).anyMatch(isBlank))
                && row.fields().stream().allMatch(isBlank.or(field -> unit(field) != null))
                && !row.field(0).equalsIgnoreCase("us");
    }

    private static @Nullable Unit unit(String field) {
        return Unit.of(field.replaceAll("[()\\[\\]]", ""));
    }

    private void keep(List<Table.Row> body) {
        for (int i = 0; i < body.size(); i++) {
            Table.Row row = body.get(i);
            if (i > 0 && i >= body.size() - 2 && TOTAL.matcher(row.field(0)).matches()) {
                notes.warn("line " + row.line() + ", " + FileNotes.quote(row.field(0))
                        + ", was taken for a summary and dropped");
            } else if (header == null || !row.fields().equals(header.fields())) {
                rows.add(row);
            }
        }
        notes.say(FileNotes.count(rows.size(), "row")
                + (rows.size() < body.size()
                        ? " (" + (body.size() - rows.size()) + " more dropped: headers or totals)"
                        : ""));
    }

    private static List<Heading> numbered(List<Table.Row> rows) {
        int width = rows.stream().mapToInt(row -> row.fields().size()).max().orElse(0);
        return IntStream.rangeClosed(1, width)
                .mapToObj(i -> Heading.of("column " + i))
                .toList();
    }

    private static List<Heading> withUnits(Table.Row header, Table.@Nullable Row units) {
        return IntStream.range(0, header.fields().size())
                .mapToObj(i -> Heading.of(
                        units == null || unit(units.field(i)) == null
                                ? header.field(i)
                                : header.field(i) + " " + units.field(i)))
                .toList();
    }

    /** The fields of a row, read as names of columns. */
    public static List<Heading> headings(Table.Row row) {
        return row.fields().stream().map(Heading::of).toList();
    }

    /** Whether a row is a header in any language: three or more words, none of which recurs in the rows below, which have numbers. */
    public static boolean isWordsAboveNumbers(Table.Row row, List<Table.Row> below) {
        return !below.isEmpty()
                && row.fields().stream()
                                .filter(field -> !Table.isMissing(field))
                                .count()
                        >= 3
                && row.fields().stream().noneMatch(Sheet::beginsWithDigit)
                && below.stream().limit(isUnits(below.get(0)) ? 2 : 1).anyMatch(next -> next.fields().stream()
                        .anyMatch(Sheet::beginsWithDigit))
                && below.stream()
                        .noneMatch(next -> !next.fields().equals(row.fields())
                                && row.fields().stream()
                                        .limit(2)
                                        .anyMatch(word ->
                                                !word.isEmpty() && next.fields().contains(word)));
    }

    private static boolean beginsWithDigit(String field) {
        return Numbers.isQuantity(field) || (!field.isEmpty() && Character.isDigit(field.charAt(0)));
    }

    /** Null if the table has none. */
    public Table.@Nullable Row header() {
        return header;
    }

    /** Line of the header, or else of the first row. */
    public long line() {
        return header != null ? header.line() : rows.isEmpty() ? 0 : rows.get(0).line();
    }

    /** Without a header they are "column 1", "column 2" and so on. */
    public List<Heading> headings() {
        return headings;
    }

    public List<Table.Row> rows() {
        return rows;
    }

    public Numbers numbers() {
        return numbers;
    }

    public TableOptions options() {
        return options;
    }

    /** The column of a role, or -1; see {@link TableOptions#find}. */
    public int column(String role, Predicate<Heading> test) {
        return use(options.find(role, headings, test, line()));
    }

    /** Marks a column as used, unless it is -1, and gives it back. */
    public int use(int column) {
        if (column >= 0) {
            used.set(column);
        }
        return column;
    }

    /** The columns that nothing has asked for so far. */
    public IntStream unused() {
        return IntStream.range(0, headings.size()).filter(column -> !used.get(column));
    }

    public boolean hasNumbers(int column) {
        return rows.stream().anyMatch(row -> Numbers.isQuantity(row.field(column)));
    }

    /** The unit that a row of units gives to all columns; null without such a row. */
    @Nullable
    Unit unitOfAll() {
        if (units == null) {
            return null;
        }
        List<Unit> all = units.fields().stream()
                .map(Sheet::unit)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        if (all.size() > 1) {
            throw new DataError(
                    units.line(), "the columns have different units", "use one unit, or write it in every cell");
        }
        return all.isEmpty() ? null : all.get(0);
    }

    /** A reader of times. The usual unit is not assumed if a title names another one, or the heading an unknown one. */
    Values times(String noun, Heading heading, Unit usual) {
        boolean doubtful =
                heading.text().matches("(?i).*[(\\[](?!avg|mean|median|min|max|rtt|utc|unix|epoch)\\p{L}+[)\\]]")
                        || TITLE_UNIT
                                .matcher(title)
                                .results()
                                .map(word -> Unit.of(word.group()))
                                .anyMatch(unit -> unit != null && unit.kind() != Unit.Kind.RATE && !unit.equals(usual));
        return new Values(noun, Unit.Kind.TIME, heading, numbers, options.unit(), line())
                .assuming(doubtful ? null : usual);
    }

    /** Refuses rows with more fields than the header: their values would be read from the wrong columns. */
    public void requireAligned() {
        for (Table.Row row : rows) {
            for (int i = headings.size(); i < row.fields().size(); i++) {
                if (!row.field(i).isEmpty()) {
                    throw new DataError(
                            row.line(),
                            FileNotes.quote(row.field(i)) + " is beyond the " + headings.size()
                                    + " columns of the header",
                            "name every column, and put quotes around values that contain the separator");
                }
            }
        }
    }

    /** Notes the columns that nothing has asked for; see {@link FileNotes#unused}. */
    public void noteUnused(Predicate<Heading> matters, String remedy) {
        notes.unused(
                "columns",
                unused().mapToObj(i -> headings.get(i).text().isEmpty()
                                ? "column " + (i + 1)
                                : headings.get(i).text())
                        .toList(),
                name -> header == null || matters.test(Heading.of(name)),
                remedy);
    }
}
