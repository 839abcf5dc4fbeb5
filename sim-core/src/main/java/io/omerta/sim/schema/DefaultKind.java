package io.omerta.sim.schema;

import io.omerta.sim.schema.text.YamlNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The default of a key, where that is an object of some kind. An object that names no kind is that default with some keys changed.
 *
 * @param tag the key that names the kind
 */
record DefaultKind(YamlNode.Mapping defaults, YamlNode.Entry tag) {
    private static final String REQUIRED = "required";

    /** Null if the default names no kind. */
    static @Nullable DefaultKind of(Key<?> key) {
        if (!(key.defaultNode() instanceof YamlNode.Mapping defaults)) {
            return null;
        }
        return Stream.of("type", "law")
                .map(defaults::find)
                .filter(Objects::nonNull)
                .map(tag -> new DefaultKind(defaults, tag))
                .findFirst()
                .orElse(null);
    }

    /** What was given, with the default's other keys if it names no kind. Problems of those are shown at the user's text. */
    YamlNode completed(YamlNode given) {
        if (!(given instanceof YamlNode.Mapping own) || own.find(tag.key()) != null) {
            return given;
        }
        List<YamlNode.Entry> entries = new ArrayList<>(own.entries());
        for (YamlNode.Entry entry : defaults.entries()) {
            if (own.find(entry.key()) == null) {
                YamlNode value = entry.value() instanceof YamlNode.Scalar scalar
                        ? new YamlNode.Scalar(own.span(), scalar.text(), scalar.plain())
                        : entry.value();
                entries.add(new YamlNode.Entry(entry.key(), own.span(), value));
            }
        }
        return new YamlNode.Mapping(own.span(), entries);
    }

    /** Lets the JSON schema of the key say the same: only the other kinds need to be named. */
    void allowIn(JsonObject property) {
        Map<String, @Nullable Object> members = new LinkedHashMap<>(property.members());
        allowIn(members);
        property.putAll(members);
    }

    private void allowIn(Map<String, @Nullable Object> schema) {
        objects(schema.get("anyOf")).forEach(this::allowIn);
        if (!List.of(tag.key()).equals(schema.get(REQUIRED))) {
            return;
        }
        schema.put(REQUIRED, List.of());
        for (Map<String, @Nullable Object> kind : objects(schema.get("oneOf"))) {
            List<Object> required = new ArrayList<>(kind.get(REQUIRED) instanceof List<?> own ? own : List.of());
            if (kind.get("properties") instanceof Map<?, ?> keys
                    && Collections.singletonMap("const", JsonForm.of(tag.value()))
                            .equals(keys.get(tag.key()))) {
                kind.put("dependentRequired", Collections.singletonMap(tag.key(), List.copyOf(required)));
                required.removeIf(name -> defaults.find(name.toString()) != null);
            } else {
                required.add(tag.key());
            }
            kind.put(REQUIRED, required);
        }
    }

    @SuppressWarnings("unchecked") // JsonObject makes lists of such maps
    private static List<Map<String, @Nullable Object>> objects(@Nullable Object list) {
        return list == null ? List.of() : (List<Map<String, @Nullable Object>>) list;
    }
}
