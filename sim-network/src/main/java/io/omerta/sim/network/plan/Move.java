package io.omerta.sim.network.plan;

import io.omerta.sim.schema.text.Resolved;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One step of a plan.
 *
 * @param values the fields that are given, in the form that {@link Field.Type} describes
 */
public record Move(MoveKind kind, Map<String, Object> values) {
    public static final String TYPE = "type";
    public static final String AT = "at";

    public Move {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    /** The same with another value, or without the field if that is null. */
    public Move with(String field, @Nullable Object value) {
        Map<String, Object> changed = new TreeMap<>(values);
        changed.compute(field, (name, old) -> value);
        return new Move(kind, changed);
    }

    /** For a renew move: the rent move that signs the same lock, given that of the renewed lock. */
    public Move asRentAfter(Move renewed) {
        Move rent = new Move(MoveKind.RENT, new TreeMap<>())
                .with("by", renewed.text("by"))
                .with("to", renewed.text("to"))
                .with("after", Objects.requireNonNullElse(find("after"), text("lock")));
        for (String field : List.of(AT, "name", "amount", "for", "grace")) {
            rent = rent.with(field, find(field));
        }
        return rent;
    }

    public long atSeconds() {
        return number(AT);
    }

    /** The given value, or else the field's fallback. */
    public @Nullable Object find(String field) {
        Object value = values.get(field);
        return value == null ? kind.field(field).fallback() : value;
    }

    public long number(String field) {
        return (Long) Objects.requireNonNull(find(field), field);
    }

    public long number(String field, long otherwise) {
        return find(field) instanceof Long number ? number : otherwise;
    }

    public String text(String field) {
        return (String) Objects.requireNonNull(find(field), field);
    }

    public boolean flag(String field) {
        return Boolean.TRUE.equals(find(field));
    }

    public List<String> names(String field, List<String> otherwise) {
        return find(field) instanceof List<?> names
                ? names.stream().map(String::valueOf).toList()
                : otherwise;
    }

    /** As JSON and YAML hold it. */
    public Map<String, Object> toData() {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put(TYPE, kind.word());
        for (Field field : kind.fields()) {
            Object value = values.get(field.name());
            if (value != null) {
                data.put(field.name(), field.written(value));
            }
        }
        return data;
    }

    /** One line of YAML. */
    public String toYaml() {
        return toData().entrySet().stream()
                .map(entry -> entry.getKey() + ": "
                        + (values.get(entry.getKey()) instanceof Long ? entry.getValue() : yaml(entry.getValue())))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static String yaml(Object value) {
        if (value instanceof List<?> items) {
            return items.stream().map(Move::yaml).collect(Collectors.joining(", ", "[", "]"));
        }
        return value instanceof String text ? Resolved.quote(text) : value.toString();
    }
}
