package io.omerta.sim.network.measured;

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
 * @param columns names of columns, by their role
 */
public record TableOptions(Map<String, String> columns, @Nullable Unit unit, Numbers.@Nullable Mark decimal) {
    public static final TableOptions NONE = new TableOptions(Collections.emptyMap(), null, null);

    public static final Key<Numbers.Mark> DECIMAL = Key.optional(
            "decimal",
            ChoiceSchema.of(Numbers.Mark.class),
            "as the file shows",
            "Decimal mark of tables. With it, the other mark may separate thousands.");

    /** Declares the key {@code columns} for a table with these roles. */
    public static Key<Map<String, String>> columnsKey(String... roles) {
        List<Key<String>> keys = Stream.of(roles)
                .map(role -> Key.optional(
                        role,
                        TextSchema.free("the name of a column", role),
                        "found by its name",
                        "The column or attribute to read as \"" + role + "\"."))
                .toList();
        return Key.optional(
                "columns",
                ObjectSchema.<Map<String, String>>of("names of columns", List.<Key<?>>copyOf(keys), fields -> {
                    Map<String, String> names = new LinkedHashMap<>();
                    keys.stream().filter(fields::isGiven).forEach(key -> names.put(key.name(), fields.get(key)));
                    return names;
                }),
                "found by their names",
                "Which columns to read. In a table without a header they are called column 1, column 2 and so on.");
    }

    public static TableOptions of(Fields fields, Key<Map<String, String>> columns, @Nullable Unit unit) {
        return new TableOptions(
                Objects.requireNonNullElse(fields.find(columns), NONE.columns), unit, fields.find(DECIMAL));
    }

    /**
     * The heading that has a role, or -1: the one that the scenario names, or else the only one that passes a test.
     *
     * @throws DataError if the named one is missing, or several pass
     */
    public int find(String role, List<Heading> headings, Predicate<Heading> test, long line) {
        String name = columns.get(role);
        return name != null
                ? Heading.called(headings, name, line)
                : Heading.only(
                        headings,
                        test.and(each -> !isChosen(each)),
                        FileNotes.quote(role),
                        line,
                        "choose one with columns: {" + role + ": NAME}");
    }

    boolean isChosen(Heading heading) {
        return columns.values().stream().anyMatch(heading::isCalled);
    }
}
