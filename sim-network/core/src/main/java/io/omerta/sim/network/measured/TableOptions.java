package io.omerta.sim.network.measured;

import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.TextSchema;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a scenario says about a table where the table itself is ambiguous.
 *
 * @param key the scenario's key that gives {@code columns}, for messages
 * @param columns names of columns, by the key of their role
 * @param header whether the first row is a header; null if the scenario does not say
 */
public record TableOptions(
        String key,
        Map<String, String> columns,
        @Nullable Boolean header,
        @Nullable Unit unit,
        @Nullable Unit lossUnit,
        Numbers.@Nullable Mark decimal) {
    public static final TableOptions NONE = new TableOptions("columns", Collections.emptyMap(), null, null, null, null);

    /** In place of a name: no column has this role. */
    private static final String NO_COLUMN = "none";

    public static final Key<Numbers.Mark> DECIMAL = Key.optional(
            "decimal",
            ChoiceSchema.of(Numbers.Mark.class),
            "as the file shows",
            "Decimal mark of tables. With it, the other mark may separate thousands.");

    public static final Key<Boolean> HEADER = Key.optional(
            "header",
            new BooleanSchema(),
            "a row of known names is a header, a row with numbers is data, any other is refused",
            "Whether the first row of the table is a header.");

    /** Declares a key that names the columns of a table with these roles. */
    public static Key<Map<String, String>> columnsKey(String name, String table, Role... roles) {
        List<Key<String>> keys = Stream.of(roles)
                .map(role -> Key.optional(
                        role.key(),
                        TextSchema.free("the name of a column", role.key()),
                        "found by its name",
                        "The column or attribute to read as \"" + role.key() + "\"."))
                .toList();
        return Key.optional(
                name,
                ObjectSchema.<Map<String, String>>of("names of columns", List.<Key<?>>copyOf(keys), fields -> {
                    Map<String, String> names = new LinkedHashMap<>();
                    keys.stream().filter(fields::isGiven).forEach(key -> names.put(key.name(), fields.get(key)));
                    return names;
                }),
                "found by their names",
                "Which columns of " + table
                        + " to read: a heading, or none for a value that is optional. Without a header they are called column 1, column 2 and so on.");
    }

    public static TableOptions of(Fields fields, Key<Map<String, String>> columns, @Nullable Unit unit) {
        return new TableOptions(
                columns.name(),
                Objects.requireNonNullElse(fields.find(columns), NONE.columns),
                fields.find(HEADER),
                unit,
                null,
                null);
    }

    public TableOptions withNumbers(Numbers.@Nullable Mark mark, @Nullable Unit unitOfLoss) {
        return new TableOptions(key, columns, header, unit, unitOfLoss, mark);
    }

    /** Whether the scenario names the column of a role. */
    public boolean names(Role role) {
        return columns.containsKey(role.key());
    }

    /**
     * The heading that has a role, or -1: the one that the scenario names, or else the only one with a name of the role.
     *
     * @throws DataError if the named one is missing, or several have such a name
     */
    public int find(Role role, List<Heading> headings, long line) {
        String name = columns.get(role.key());
        if (name != null) {
            return name.equals(NO_COLUMN) ? -1 : Heading.called(headings, name, line);
        }
        return Heading.only(
                headings,
                each -> role.isNameOf(each) && !isChosen(each),
                FileNotes.quote(role.key()),
                line,
                "choose one with " + naming(role));
    }

    /**
     * The same for a value that may be absent. Leaving out a column that resembles it would change the result without a word.
     *
     * @throws DataError also if no column has the role, but one resembles it
     */
    public int findOptional(Role role, List<Heading> headings, Predicate<Heading> resembles, long line) {
        int column = find(role, headings, line);
        List<Heading> similar = headings.stream()
                .filter(each -> resembles.test(each) && !isChosen(each))
                .toList();
        if (column < 0 && !names(role) && !similar.isEmpty()) {
            throw new DataError(
                    line,
                    "no column is called " + role.key() + ", but " + FileNotes.list(Heading.texts(similar))
                            + " may hold it",
                    "set " + naming(role) + " to read it, or " + key + ": {" + role.key() + ": " + NO_COLUMN
                            + "} to leave it out");
        }
        return column;
    }

    /** The setting that names the columns of these roles. */
    public String naming(Role... roles) {
        return key + ": {"
                + String.join(
                        ", ",
                        Stream.of(roles).map(role -> role.key() + ": NAME").toList()) + "}";
    }

    boolean isChosen(Heading heading) {
        return columns.values().stream().anyMatch(heading::isCalled);
    }
}
