package io.omerta.sim.schema;

import io.omerta.sim.schema.text.NearestMatch;
import io.omerta.sim.schema.text.YamlNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One of several kinds of object, told apart by a key that names the kind.
 *
 * @param noun what it is, with its article
 * @param tag the key that names the kind
 * @param kinds each kind by its name; in the order to show
 */
public record UnionSchema<T>(String noun, String tag, Map<String, Kind<? extends T>> kinds) implements SchemaNode<T> {
    public UnionSchema {
        kinds = new LinkedHashMap<>(kinds);
    }

    /**
     * One kind of object.
     *
     * @param name what the tag says
     * @param prose what the kind is
     * @param schema its keys, without the one that names the kind
     */
    public record Kind<T>(String name, String prose, ObjectSchema<T> schema) {

        /** A kind with these keys; the binder makes the value once none of them has a problem. */
        public static <T> Kind<T> of(String name, String prose, List<Key<?>> keys, Function<Fields, T> binder) {
            return new Kind<>(name, prose, ObjectSchema.of(name, keys, binder));
        }
    }

    /** A union of kinds in the order given. */
    public static <T> UnionSchema<T> of(String noun, String tag, List<Kind<? extends T>> kinds) {
        Map<String, Kind<? extends T>> byName = new LinkedHashMap<>();
        kinds.forEach(kind -> byName.put(kind.name(), kind));
        return new UnionSchema<>(noun, tag, byName);
    }

    @Override
    public @Nullable Bound<T> read(YamlNode node, Reading reading) {
        if (!(node instanceof YamlNode.Mapping mapping)) {
            reading.mismatch(node, this, "");
            return null;
        }
        YamlNode.Entry entry = mapping.find(tag);
        if (entry == null) {
            reading.problem(
                    node.span(),
                    "missing key \"" + tag + "\" in " + reading.label(),
                    "one of " + String.join(", ", names()));
            return null;
        }
        if (!(entry.value() instanceof YamlNode.Scalar scalar) || !scalar.isText()) {
            reading.problem(
                    entry.value().span(),
                    reading.at(tag).label() + " must be text; this is "
                            + entry.value().kind(),
                    "one of " + String.join(", ", names()));
            return null;
        }
        Kind<? extends T> kind = kinds.get(scalar.text());
        if (kind == null) {
            reading.problem(
                    scalar.span(),
                    "unknown value \"" + NumberSchema.shortened(scalar.text()) + "\" for "
                            + reading.at(tag).label(),
                    reading.at(tag).hint(scalar.text(), NearestMatch.hint(scalar.text(), names())));
            return null;
        }
        Bound<? extends T> bound = kind.schema().read(node, reading, tag);
        return bound == null ? null : new Bound<>(bound.value(), bound.resolved());
    }

    private List<String> names() {
        return List.copyOf(kinds.keySet());
    }

    @Override
    public JsonObject jsonSchema(Extensions extensions) {
        JsonObject schema = JsonObject.type("object");
        schema.putObject("properties").putObject(tag).putList("enum", names());
        schema.putList("required", List.of(tag));
        List<JsonObject> alternatives = new ArrayList<>();
        kinds.values().forEach(kind -> {
            JsonObject alternative = kind.schema().jsonSchema(extensions);
            alternative.put("description", kind.prose());
            JsonObject properties = new JsonObject();
            properties.putObject(tag).put("const", kind.name());
            properties.putAll((Map<String, ?>)
                    Objects.requireNonNull(alternative.members().get("properties")));
            alternative.put("properties", properties);
            alternatives.add(alternative);
        });
        return schema.putList("oneOf", alternatives);
    }

    @Override
    public String summary() {
        return noun + " whose \"" + tag + "\" is one of " + String.join(", ", names());
    }

    @Override
    public String example() {
        Kind<? extends T> first = kinds.values().iterator().next();
        String rest = first.schema().example();
        return "{" + tag + ": " + first.name() + (rest.equals("{}") ? "" : ", " + rest.substring(1, rest.length() - 1))
                + "}";
    }

    @Override
    public List<SchemaNode<?>> inner() {
        List<SchemaNode<?>> inner = new ArrayList<>();
        kinds.values().forEach(kind -> inner.add(kind.schema()));
        return inner;
    }
}
