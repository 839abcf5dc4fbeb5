package io.omerta.sim.schema;

import io.omerta.sim.schema.text.NearestMatch;
import io.omerta.sim.schema.text.Resolved;
import io.omerta.sim.schema.text.YamlNode;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One of a few words.
 *
 * @param options each word with what it becomes, in the order to show
 */
public record ChoiceSchema<T>(Map<String, T> options) implements SchemaNode<T> {
    public ChoiceSchema {
        options = new LinkedHashMap<>(options);
    }

    /** The constants of an enumeration, in lower case with '-' between words. */
    public static <E extends Enum<E>> ChoiceSchema<E> of(Class<E> type) {
        return among(List.of(type.getEnumConstants()));
    }

    /** Some of them. */
    public static <E extends Enum<E>> ChoiceSchema<E> among(List<E> constants) {
        Map<String, E> options = new LinkedHashMap<>();
        for (E constant : constants) {
            options.put(word(constant), constant);
        }
        return new ChoiceSchema<>(options);
    }

    /** How a scenario writes a constant. */
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** A single word. */
    public static <T> ChoiceSchema<T> of(String word, T value) {
        return new ChoiceSchema<>(Collections.singletonMap(word, value));
    }

    /** One of two words. */
    public static <T> ChoiceSchema<T> of(String first, T firstValue, String second, T secondValue) {
        Map<String, T> options = new LinkedHashMap<>();
        options.put(first, firstValue);
        options.put(second, secondValue);
        return new ChoiceSchema<>(options);
    }

    @Override
    public boolean isOtherWord(YamlNode node) {
        return options.size() == 1 && node instanceof YamlNode.Scalar word && !options.containsKey(word.text());
    }

    @Override
    public @Nullable Bound<T> read(YamlNode node, Reading reading) {
        String switched =
                options.containsKey("on") && node instanceof YamlNode.Scalar word ? switched(word.text()) : "";
        if (!switched.isEmpty() && !options.containsKey(((YamlNode.Scalar) node).text())) {
            reading.problem(
                    node.span(),
                    "unknown value \"" + ((YamlNode.Scalar) node).text() + "\" for " + reading.label(),
                    "did you mean \"" + switched + "\"? allowed: " + String.join(", ", options.keySet()));
            return null;
        }
        if (!(node instanceof YamlNode.Scalar scalar) || !scalar.isText()) {
            reading.mismatch(node, this, "");
            return null;
        }
        T value = options.get(scalar.text());
        if (value == null) {
            reading.problem(
                    node.span(),
                    "unknown value \"" + NumberSchema.shortened(scalar.text()) + "\" for " + reading.label(),
                    reading.hint(scalar.text(), NearestMatch.hint(scalar.text(), options.keySet())));
            return null;
        }
        return new Bound<>(value, Resolved.text(scalar.text()));
    }

    /** The position of a switch that other words for yes and no mean. */
    private static String switched(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "yes", "true", "y" -> "on";
            case "no", "false", "n" -> "off";
            default -> "";
        };
    }

    @Override
    public JsonObject jsonSchema(Extensions extensions) {
        return new JsonObject().putList("enum", List.copyOf(options.keySet()));
    }

    @Override
    public String summary() {
        return (options.size() == 1 ? "" : "one of ") + String.join(", ", options.keySet());
    }

    @Override
    public String example() {
        return options.keySet().iterator().next();
    }
}
