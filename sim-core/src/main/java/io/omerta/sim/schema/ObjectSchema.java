package io.omerta.sim.schema;

import io.omerta.sim.schema.text.NearestMatch;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Resolved;
import io.omerta.sim.schema.text.YamlNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A fixed set of keys. */
public final class ObjectSchema<T> implements SchemaNode<T> {

    private final String noun;
    private final List<Key<?>> keys;
    private final boolean exactlyOne;
    private final List<Alternative> alternatives;
    private final Consumer<Fields> check;
    private final Function<Fields, T> binder;

    /**
     * One of several ways to say what an object is about.
     *
     * @param required keys that it takes
     * @param optional further keys that make sense with it only
     */
    public record Alternative(List<Key<?>> required, List<Key<?>> optional) {
        public Alternative {
            required = List.copyOf(required);
            optional = List.copyOf(optional);
        }

        List<Key<?>> all() {
            List<Key<?>> all = new ArrayList<>(required);
            all.addAll(optional);
            return all;
        }
    }

    private ObjectSchema(
            String noun,
            List<Key<?>> keys,
            boolean exactlyOne,
            List<Alternative> alternatives,
            Consumer<Fields> check,
            Function<Fields, T> binder) {
        this.noun = noun;
        this.keys = List.copyOf(keys);
        Set<String> names = new TreeSet<>();
        for (Key<?> key : keys) {
            if (!names.add(key.name())) {
                throw new IllegalArgumentException(noun + " declares the key \"" + key.name() + "\" twice");
            }
        }
        this.exactlyOne = exactlyOne;
        this.alternatives = List.copyOf(alternatives);
        this.check = check;
        this.binder = binder;
    }

    /**
     * Declares an object.
     *
     * @param noun what it is, with its article
     * @param keys in the order in which they are printed
     * @param binder makes the value; called only when no key has a problem. What goes wrong between keys it may report
     *     itself, and then gives null, or throw as an {@link IllegalArgumentException}
     */
    public static <T> ObjectSchema<T> of(String noun, List<Key<?>> keys, Function<Fields, T> binder) {
        return new ObjectSchema<>(noun, keys, false, List.of(), fields -> {}, binder);
    }

    /** Exactly one of several keys. */
    public static <T> ObjectSchema<T> exactlyOne(String noun, List<Key<?>> keys, Function<Fields, T> binder) {
        return new ObjectSchema<>(noun, keys, true, List.of(), fields -> {}, binder);
    }

    /** The same object with a check across keys; it also sees objects of which some keys have problems. */
    public ObjectSchema<T> checking(Consumer<Fields> furtherCheck) {
        return new ObjectSchema<>(noun, keys, exactlyOne, alternatives, check.andThen(furtherCheck), binder);
    }

    /** The same object, whose keys must be those of one alternative; if there are none of any, the first is meant. */
    public ObjectSchema<T> withAlternatives(List<Alternative> choices) {
        return new ObjectSchema<>(noun, keys, exactlyOne, choices, check, binder);
    }

    public List<Key<?>> keys() {
        return keys;
    }

    @Override
    public @Nullable Bound<T> read(YamlNode node, Reading reading) {
        return read(node, reading, null);
    }

    /** Reads an object of which a union has read the tag already. */
    @Nullable
    Bound<T> read(YamlNode node, Reading reading, @Nullable String tagKey) {
        if (!(node instanceof YamlNode.Mapping mapping)) {
            reading.mismatch(node, this, "");
            return null;
        }
        int problemsBefore = reading.problems().count();
        Fields fields = new Fields(node, reading);
        Map<String, Resolved> resolved = new LinkedHashMap<>();
        YamlNode.Entry tag = tagKey == null ? null : mapping.find(tagKey);
        if (tag != null && tag.value() instanceof YamlNode.Scalar scalar) {
            resolved.put(tag.key(), Resolved.text(scalar.text()));
        }
        boolean whole = refuseUnknown(mapping, reading, tagKey);
        List<Key<?>> foreign = foreign(mapping);
        for (Key<?> key : keys) {
            // The default of a key that does not go with what is given must not be written out as if it were.
            if (mapping.find(key.name()) != null || !foreign.contains(key)) {
                whole &= readKey(key, mapping, fields, resolved);
            }
        }
        if (exactlyOne && mapping.entries().size() != 1) {
            reading.problem(node.span(), reading.label() + " must be " + summary(), "");
        }
        if (!alternatives.isEmpty()) {
            whole &= checkAlternatives(fields, mapping);
        }
        checkAcrossKeys(fields, whole);
        if (!whole || reading.problems().count() > problemsBefore) {
            return null;
        }
        @Nullable T value = bind(fields);
        for (Key<?> key : keys) {
            if (!reading.path().isEmpty() && fields.isUnread(key)) {
                reading.notes()
                        .watch(
                                reading.at(key.name()).path(),
                                () -> fields.isUnread(key) && !isDefault(key, resolved.get(key.name()), reading));
            }
        }
        return value == null || reading.problems().count() > problemsBefore
                ? null
                : new Bound<>(value, new Resolved.Fields(resolved));
    }

    /** A stored scenario has every default written out; those were not supplied by anyone. */
    private static boolean isDefault(Key<?> key, @Nullable Resolved given, Reading reading) {
        YamlNode usual = key.defaultNode();
        if (usual == null) {
            return false;
        }
        Problems ignored = new Problems();
        Bound<?> bound = key.type()
                .read(
                        usual,
                        new Reading(
                                reading.what(),
                                key.name(),
                                reading.files(),
                                reading.extensions(),
                                ignored,
                                new Names(ignored)));
        return bound != null && bound.resolved().equals(given);
    }

    private void checkAcrossKeys(Fields fields, boolean whole) {
        try {
            fields.reading().problems().comparing(() -> check.accept(fields));
        } catch (Fields.NoValue missing) {
            if (whole) { // else it is of a key whose problem has been told
                throw missing;
            }
        }
    }

    /** What a constructor refuses is a problem of this place in the file. */
    private @Nullable T bind(Fields fields) {
        try {
            return binder.apply(fields);
        } catch (IllegalArgumentException refused) {
            fields.reading().problem(fields.span(), fields.reading().label() + ": " + refused.getMessage(), "");
            return null;
        }
    }

    /** The alternative that is meant: the first of which a key is given. */
    private Alternative meant(YamlNode.Mapping mapping) {
        return alternatives.stream()
                .filter(alternative -> alternative.all().stream().anyMatch(key -> mapping.find(key.name()) != null))
                .findFirst()
                .orElse(alternatives.get(0));
    }

    /** The keys of the alternatives that are not meant. */
    private List<Key<?>> foreign(YamlNode.Mapping mapping) {
        if (alternatives.isEmpty()) {
            return List.of();
        }
        Alternative meant = meant(mapping);
        return alternatives.stream()
                .filter(alternative -> !alternative.equals(meant))
                .flatMap(alternative -> alternative.all().stream())
                .toList();
    }

    private boolean checkAlternatives(Fields fields, YamlNode.Mapping mapping) {
        Alternative meant = meant(mapping);
        int before = fields.reading().problems().count();
        for (Alternative other : alternatives) {
            for (Key<?> key : other.all()) {
                YamlNode.Entry entry = mapping.find(key.name());
                if (!other.equals(meant) && entry != null) {
                    fields.reading()
                            .problem(
                                    entry.keySpan(),
                                    "\"" + key.name() + "\" cannot be combined with \""
                                            + given(meant, mapping).name() + "\" in "
                                            + fields.reading().label(),
                                    "remove one of the two");
                }
            }
        }
        if (fields.reading().problems().count() > before) {
            return false; // which keys are missing depends on which of the two is removed
        }
        for (Key<?> key : meant.required()) {
            if (mapping.find(key.name()) == null) {
                missing(key, mapping, fields.reading());
            }
        }
        return fields.reading().problems().count() == before;
    }

    private static Key<?> given(Alternative alternative, YamlNode.Mapping mapping) {
        return alternative.all().stream()
                .filter(key -> mapping.find(key.name()) != null)
                .findFirst()
                .orElseThrow();
    }

    private static void missing(Key<?> key, YamlNode.Mapping mapping, Reading reading) {
        reading.problem(
                mapping.span(),
                "missing key \"" + key.name() + "\" in " + reading.label(),
                "add \"" + key.name() + ": " + key.type().example() + "\", for example");
    }

    private boolean refuseUnknown(YamlNode.Mapping mapping, Reading reading, @Nullable String tagKey) {
        List<String> allowed = new ArrayList<>(names());
        if (tagKey != null) {
            allowed.add(0, tagKey);
        }
        YamlNode.Entry tag = tagKey == null ? null : mapping.find(tagKey);
        String type = tag != null && tag.value() instanceof YamlNode.Scalar word ? word.text() : "";
        boolean known = true;
        for (YamlNode.Entry entry : mapping.entries()) {
            if (allowed.contains(entry.key())) {
                continue;
            }
            Optional<RemovedNames.Row> removed =
                    RemovedNames.key(type, reading.at(entry.key()).path());
            if (removed.isEmpty() || !removed.get().ignores(entry.value())) {
                reading.problem(
                        entry.keySpan(),
                        "unknown key \"" + NumberSchema.shortened(entry.key()) + "\" in " + reading.label(),
                        removed.map(RemovedNames.Row::hint).orElseGet(() -> NearestMatch.hint(entry.key(), allowed)));
                known = false;
            }
        }
        return known;
    }

    private <V> boolean readKey(Key<V> key, YamlNode.Mapping mapping, Fields fields, Map<String, Resolved> resolved) {
        YamlNode.Entry entry = mapping.find(key.name());

        YamlNode value = entry == null ? key.defaultNode() : entry.value();
        if (value == null) {
            if (key.isRequired()) {
                missing(key, mapping, fields.reading());
            }
            return !key.isRequired();
        }
        if (entry != null) {
            fields.putSpan(key, entry.value().span());
            DefaultKind kind = DefaultKind.of(key);
            value = kind == null ? value : kind.completed(value);
        } else if (value instanceof YamlNode.Scalar usual) {
            // A default that does not fit the other keys is a problem of the user's text.
            value = new YamlNode.Scalar(mapping.span(), usual.text(), usual.plain());
        }
        Bound<V> bound = key.type().read(value, fields.reading().at(key.name()));
        if (bound == null) {
            return false;
        }
        fields.put(key, bound.value());
        resolved.put(key.name(), bound.resolved());
        return true;
    }

    private List<String> names() {
        return keys.stream().<String>map(Key::name).toList();
    }

    @Override
    public JsonObject jsonSchema(Extensions extensions) {
        JsonObject schema = JsonObject.type("object").put("additionalProperties", false);
        JsonObject properties = schema.putObject("properties");
        List<String> required = new ArrayList<>();
        for (Key<?> key : keys) {
            JsonObject property = key.type().jsonSchema(extensions);
            Optional.ofNullable(DefaultKind.of(key)).ifPresent(kind -> kind.allowIn(property));
            property.put("description", key.prose());
            YamlNode defaultNode = key.defaultNode();
            if (defaultNode != null) {
                property.put("default", JsonForm.of(defaultNode));
            }
            property.putList("examples", Collections.singletonList(JsonForm.of(key.exampleNode())));
            properties.put(key.name(), property);
            if (key.isRequired()) {
                required.add(key.name());
            }
        }
        if (!required.isEmpty()) {
            schema.putList("required", required);
        }
        if (!alternatives.isEmpty()) {
            schema.putList("oneOf", alternatives.stream().map(this::keysOf).toList());
        }
        if (exactlyOne) {
            schema.put("minProperties", 1).put("maxProperties", 1);
        }
        return schema;
    }

    private JsonObject keysOf(Alternative alternative) {
        JsonObject choice = new JsonObject();
        choice.putList(
                "required", alternative.required().stream().map(Key::name).toList());
        JsonObject properties = choice.putObject("properties");
        for (Alternative other : alternatives) {
            if (!other.equals(alternative)) {
                other.all().forEach(key -> properties.put(key.name(), false));
            }
        }
        return choice;
    }

    @Override
    public String summary() {
        return noun + (exactlyOne ? " with exactly one of the keys " : " with the keys ") + String.join(", ", names());
    }

    @Override
    public String example() {
        StringBuilder example = new StringBuilder("{");
        for (Key<?> key : keys) {
            boolean first =
                    !alternatives.isEmpty() && alternatives.get(0).required().contains(key);
            boolean shown = exactlyOne ? example.length() == 1 : key.isRequired() || first;
            if (shown) {
                example.append(example.length() == 1 ? "" : ", ")
                        .append(key.name())
                        .append(": ")
                        .append(key.type().example());
            }
        }
        return example.append('}').toString();
    }
}
