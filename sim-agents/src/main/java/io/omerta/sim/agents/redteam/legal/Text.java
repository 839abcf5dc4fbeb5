package io.omerta.sim.agents.redteam.legal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A text that matches a pattern.
 *
 * @param taken texts that match, but are not legal. If there can be any, a model is not asked and gets the example
 * @param example a legal text
 */
public record Text(String pattern, @Nullable List<String> taken, String example) implements Values {
    private static final String NAME = "[A-Za-z][A-Za-z0-9_-]{0,31}";

    /** Any name. */
    public static Text name(String example) {
        return new Text(NAME, null, example);
    }

    /** A name that is not taken. A model gets the first free one of STEM_1, STEM_2 and so on. */
    public static Text newName(String stem, List<String> taken) {
        int number = 1;
        while (taken.contains(stem + "_" + number)) {
            number++;
        }
        return new Text(NAME, List.copyOf(taken), stem + "_" + number);
    }

    @Override
    public ObjectNode schema() {
        return Schemas.matching("(" + pattern + ")");
    }

    @Override
    public String words() {
        return "such as " + example;
    }

    @Override
    public @Nullable JsonNode read(JsonNode answer) {
        String text = answer.asText();
        return answer.isTextual() && text.matches(pattern) && (taken == null || !taken.contains(text)) ? answer : null;
    }

    @Override
    public JsonNode nearest(JsonNode given) {
        return Objects.requireNonNullElse(read(given), TextNode.valueOf(example));
    }

    @Override
    public @Nullable JsonNode fixed() {
        return taken == null ? null : TextNode.valueOf(example);
    }
}
