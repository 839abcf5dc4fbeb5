package io.omerta.sim.network.measured;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The header and the data rows of a table. Delays, hosts, links and sessions are all read through it. It never chooses between two
 * readings: what the file and the scenario leave open is refused, with the header as it was read and the key that settles it.
 */
public final class Sheet {
    /** Rows among which the header is looked for. */
    private static final int MOST_TITLES = 30;

    private static final Pattern RULE = Pattern.compile("([-=_:+*]{3,}|```\\w*)?");
    private static final Pattern TOTAL = Pattern.compile("(?i)(grand |sub)?totals?:?|sum|average|mean");
    private static final Pattern COMMENT = Pattern.compile("[#%].*|\\s*");

    private static final Pattern HASHED = Pattern.compile("[#%][^#%\\s]");

    /** A date, a time or an address: like a number, no heading. */
    private static final Pattern DIGITS = Pattern.compile("[0-9][-0-9.,:/+ TZ]*+(UTC)?");

    private final Layout layout;
    private final TableOptions options;
    private final FileNotes notes;
    private final Table.@Nullable Row header;
    private final List<Table.Row> rows = new ArrayList<>();
    private final List<Heading> headings;
    private final Numbers numbers;
    private final BitSet used = new BitSet();

    /**
     * Reads a table.
     *
     * @throws DataError if it is not clear where its data begin or end
     */
    public Sheet(String text, Layout layout, TableOptions options, FileNotes notes) {
        this.layout = layout;
        this.options = options;
        this.notes = notes;
        char separator = Table.separator(text);
        List<Table.Row> all = new ArrayList<>(Table.of(text, separator).rows());
        all.removeIf(row -> isRule(row) || (row.field(0).startsWith("%") && row.line() <= MOST_TITLES));
        Boolean declared = options.header();
        boolean mayHaveHeader = declared == null || declared;
        int found = mayHaveHeader ? findHeader(all) : -1;
        Table.Row commented = mayHaveHeader && found < 0 ? commentedHeader(text, separator, all) : null;
        if (found < 0 && commented == null && !all.isEmpty()) {
            if (declared == null) {
                requireData(all);
            } else if (declared) {
                found = 0;
            }
        }
        header = found >= 0 ? all.get(found) : commented;
        if (found > 0) {
            notes.say(FileNotes.count(found, "title row") + " skipped");
        }
        keep(all.subList(found + 1, all.size()), separator);
        refuseHashedRows(text, separator);
        headings = header == null
                ? numbered(rows)
                : header.fields().stream().map(Heading::of).toList();
        numbers = Numbers.of(rows, separator, options.decimal());
    }

    /** The one row of known names, or else the first that names the rows of a matrix; -1 if there is none. */
    private int findHeader(List<Table.Row> all) {
        int head = Math.min(all.size(), MOST_TITLES);
        int found = -1;
        for (int i = 0; i < head; i++) {
            Table.Row row = all.get(i);
            if (layout.hasNames(row, options)) {
                if (found >= 0 && !row.fields().equals(all.get(found).fields())) {
                    throw new DataError(
                            row.line(),
                            "both this row and line " + all.get(found).line() + " may be the header: " + read(row),
                            "begin the line that is no header with #, or set header: false if both are data");
                }
                found = found < 0 ? i : found;
            }
        }
        if (found < 0) {
            found = IntStream.range(0, head)
                    .filter(i -> layout.isMatrixHeader().test(all.get(i), all.subList(i + 1, all.size())))
                    .findFirst()
                    .orElse(-1);
        }
        List<Table.Row> table = all.subList(Math.max(0, found), all.size());
        if (found > 0 && all.stream().limit(found).anyMatch(title -> mayBeData(title, table))) {
            throw new DataError(
                    all.get(found).line(),
                    "this row may be a header below a title, or data: " + read(all.get(found)),
                    "begin the lines of the title with #, or set header: false");
        }
        return found;
    }

    /** Whether a row above the header is as full as the header, and begins like one of the rows. */
    private static boolean mayBeData(Table.Row row, List<Table.Row> table) {
        return filled(row) >= filled(table.get(0))
                && table.stream()
                        .anyMatch(next -> IntStream.range(0, 2)
                                .anyMatch(i -> !row.field(i).isEmpty()
                                        && (row.field(i).equals(next.field(0))
                                                || row.field(i).equals(next.field(1)))));
    }

    /** Many tools write the header as the last comment before the data. */
    private Table.@Nullable Row commentedHeader(String text, char separator, List<Table.Row> body) {
        List<String> comments =
                text.lines().takeWhile(COMMENT.asMatchPredicate()).toList();
        for (int i = comments.size() - 1; i >= Math.max(0, comments.size() - MOST_TITLES) && !body.isEmpty(); i--) {
            String line = comments.get(i).replaceFirst("^[#%]+ *", "");
            if (line.chars().filter(c -> c == '"').count() % 2 == 0) {
                for (Table.Row row : Table.of(line, separator).rows()) {
                    if (row.fields().size() == body.get(0).fields().size()
                            && (layout.hasNames(row, options)
                                    || layout.isMatrixHeader().test(row, body))) {
                        return new Table.Row(i + 1, row.fields());
                    }
                }
            }
        }
        return null;
    }

    /** A first row is data only if it is all numbers, or has some where the second row has them too. */
    private void requireData(List<Table.Row> all) {
        Table.Row first = all.get(0);
        Table.Row next = all.get(Math.min(1, all.size() - 1));
        int[] values = IntStream.range(0, first.fields().size())
                .filter(i -> isValue(first.field(i)))
                .toArray();
        if (values.length == first.fields().size()) {
            return;
        }
        if (values.length > 0
                && !(first.field(0).isEmpty() && first.field(1).equals(next.field(0)))
                && IntStream.of(values).allMatch(i -> isValue(next.field(i)) || Table.isMissing(next.field(i)))) {
            return;
        }
        long width = filled(all.get(all.size() - 1));
        Table.Row shown = all.stream()
                .limit(MOST_TITLES)
                .filter(row -> filled(row) + (row.field(0).isEmpty() ? 1 : 0) >= width)
                .findFirst()
                .orElse(first);
        String names = values.length > 0 && shown.line() == first.line()
                ? "header: true"
                : shown.fields().size() != layout.order().size()
                        ? options.naming(layout.order().toArray(Role[]::new))
                        : IntStream.range(0, shown.fields().size())
                                .mapToObj(i -> layout.order().get(i).key() + ": " + FileNotes.quote(shown.field(i)))
                                .collect(Collectors.joining(", ", options.key() + ": {", "}"));
        throw new DataError(
                shown.line(),
                "this row may be a header or data: " + read(shown),
                "if it is a header, set " + names
                        + (layout.equals(Layout.HOSTS)
                                ? "; a table of hosts needs one"
                                : "; if it is data, set header: false")
                        + (shown.line() == first.line() ? "" : ", and begin the lines above it with #"));
    }

    private static boolean isValue(String field) {
        return Numbers.isQuantity(field) || DIGITS.matcher(field).matches();
    }

    private static long filled(Table.Row row) {
        return row.fields().stream().filter(field -> !field.isEmpty()).count();
    }

    private static boolean isRule(Table.Row row) {
        return (row.field(0).isEmpty()
                        || !Character.isLetterOrDigit(row.field(0).charAt(0)))
                && row.fields().stream().allMatch(RULE.asMatchPredicate());
    }

    private static String read(Table.Row row) {
        return FileNotes.list(row.fields(), 20);
    }

    private void keep(List<Table.Row> body, char separator) {
        for (int i = 0; i < body.size(); i++) {
            Table.Row row = body.get(i);
            if (i > 0 && i >= body.size() - 2 && TOTAL.matcher(row.field(0)).matches()) {
                throw new DataError(
                        row.line(),
                        "this row may be a summary or data: " + read(row),
                        "remove it or begin it with \"# \"; if it is data, move it up");
            }
            if (header != null && i == 0 && isUnits(row)) {
                throw new DataError(
                        row.line(),
                        "a row of units is not read: " + read(row),
                        "remove it, and write each unit into its heading, such as delay_ms, or set the key unit");
            }
            // Between blanks an empty cell leaves no trace, and a heading of two words looks like two.
            if (header != null
                    && separator == ' '
                    && row.fields().size() < header.fields().size()) {
                throw new DataError(
                        row.line(),
                        "this row has " + row.fields().size() + " fields between blanks, but the header is "
                                + read(header),
                        "put quotes around headings of several words, and write NA for a missing value");
            }
            if (header == null || !row.fields().equals(header.fields())) {
                rows.add(row);
            }
        }
        notes.say(FileNotes.count(rows.size(), "row")
                + (rows.size() < body.size()
                        ? " (" + FileNotes.count(body.size() - rows.size(), "repeated header") + " dropped)"
                        : ""));
    }

    /** A host may be called "#1", and a spreadsheet writes "#N/A" where it has no name. */
    private void refuseHashedRows(String text, char separator) {
        long number = 0;
        for (String line : (Iterable<String>) text.lines()::iterator) {
            if (++number > (header == null ? 0 : header.line())
                    && (line.startsWith("#") || (line.startsWith("%") && number <= MOST_TITLES))
                    && isLikeFirstRow(line, separator)) {
                throw new DataError(
                        number,
                        "this line may be a comment or data: " + FileNotes.quote(line),
                        "if it is a comment, put a blank after the " + line.charAt(0) + "; if it is data, "
                                + (line.startsWith("#") ? "put its first field in quotes" : "rename its host"));
            }
        }
    }

    private boolean isLikeFirstRow(String line, char separator) {
        if (rows.isEmpty()
                || !HASHED.matcher(line).lookingAt()
                || line.chars().filter(c -> c == '"').count() % 2 != 0) {
            return false;
        }
        Table.Row first = rows.get(0);
        return Table.of(line.substring(1), separator).rows().stream()
                .anyMatch(row -> filled(row) >= 2
                        && row.fields().size() <= first.fields().size()
                        && IntStream.range(1, first.fields().size())
                                .allMatch(i -> Table.isMissing(first.field(i))
                                        || isValue(first.field(i)) == isValue(row.field(i))));
    }

    /** The column of hosts has no unit, which tells such a row from a link between the hosts "us" and "s". */
    private static boolean isUnits(Table.Row row) {
        Predicate<String> isBlank = field -> field.matches("(?i)-?|units?");
        return row.fields().stream().limit(2).anyMatch(isBlank)
                && row.fields().stream()
                        .allMatch(isBlank.or(field -> Unit.of(field.replaceAll("[()\\[\\]]", "")) != null));
    }

    private static List<Heading> numbered(List<Table.Row> rows) {
        int width = rows.stream().mapToInt(row -> row.fields().size()).max().orElse(0);
        return IntStream.rangeClosed(1, width)
                .mapToObj(i -> Heading.of("column " + i))
                .toList();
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

    /** The column that the header or the scenario gives a role, or -1; see {@link TableOptions#find}. */
    int named(Role role) {
        return options.find(role, headings, line());
    }

    /**
     * The columns of roles, which then count as used. Without a header a role has its documented position, if the table has no
     * further columns that could take it.
     *
     * @throws DataError if a role has none, or two have the same
     */
    int[] require(Role... roles) {
        requireAligned();
        boolean inOrder = header == null
                && !rows.isEmpty()
                && rows.get(0).fields().stream().skip(layout.order().size()).allMatch(Numbers::hasUnit);
        int[] columns = new int[roles.length];
        List<Role> missing = new ArrayList<>();
        for (int i = 0; i < roles.length; i++) {
            int column = inOrder && !options.names(roles[i]) ? layout.order().indexOf(roles[i]) : named(roles[i]);
            if (column < 0 || column >= headings.size() || used.get(column)) {
                missing.add(roles[i]);
            } else {
                columns[i] = use(column);
            }
        }
        if (!missing.isEmpty()) {
            throw new DataError(
                    line(),
                    "it is not clear which column is "
                            + missing.stream()
                                    .map(role -> FileNotes.quote(role.key()))
                                    .collect(Collectors.joining(" and which is "))
                            + (header == null
                                    ? "; there is no header, and the first row is " + read(rows.get(0))
                                    : "; the header is " + read(header)),
                    "set " + options.naming(missing.toArray(Role[]::new))
                            + (header == null ? ", with names such as column 1" : "")
                            + (missing.contains(Role.DELAY) ? ", and unit unless the heading has exactly one" : ""));
        }
        return columns;
    }

    /** Marks a column as used, and gives it back. */
    int use(int column) {
        used.set(column);
        return column;
    }

    /** The columns that nothing has asked for so far. */
    public IntStream unused() {
        return IntStream.range(0, headings.size()).filter(column -> !used.get(column));
    }

    boolean hasNumbers(int column) {
        return rows.stream().anyMatch(row -> Numbers.isQuantity(row.field(column)));
    }

    /** A reader of times. */
    Values times(String noun, Heading heading) {
        return new Values(noun, Unit.Kind.TIME, heading, numbers, options.unit(), line());
    }

    /** Refuses rows with more fields than the header: their values would be read from the wrong columns. */
    private void requireAligned() {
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
            // An unquoted decimal comma adds a field.
            if (header == null && row.fields().size() < headings.size()) {
                throw new DataError(
                        row.line(),
                        "this row has " + FileNotes.count(row.fields().size(), "field") + ", but another has "
                                + headings.size() + ": " + read(row),
                        "give all rows the same fields and separator, or add a header");
            }
        }
    }

    /** Notes the columns that nothing has asked for; see {@link FileNotes#unused}. */
    void noteUnused(Predicate<Heading> matters, String remedy) {
        notes.unused(
                "columns",
                unused().mapToObj(i -> headings.get(i).text().isEmpty()
                                ? "column " + (i + 1)
                                : headings.get(i).text())
                        .toList(),
                name -> matters.test(Heading.of(name)),
                remedy);
    }
}
