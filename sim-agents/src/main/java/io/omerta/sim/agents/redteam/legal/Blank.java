package io.omerta.sim.agents.redteam.legal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A field of a move that is still to be filled.
 *
 * @param isOptional whether leaving it out is legal
 * @param waitsFor the fields on which its values depend
 */
public record Blank(String name, Values values, boolean isOptional, List<String> waitsFor) {
    /** What a model writes to leave a field out. Servers limit the fields that may be absent or null. */
    private static final String DEFAULT = "default";

    public Blank(String name, Values values, boolean isOptional) {
        this(name, values, isOptional, List.of());
    }

    public Blank after(String... fields) {
        return new Blank(name, values, isOptional, List.of(fields));
    }

    /** Whether a move with this field can be completed. */
    public boolean isPossible() {
        return isOptional || !values.isEmpty();
    }

    /** The value to take without asking, where a null node leaves the field out; null if there is a choice. */
    @Nullable
    JsonNode fixed() {
        return values.isEmpty() ? NullNode.getInstance() : offersDefault() ? null : values.fixed();
    }

    /** A model states a flag in full, and leaves a list out by making it empty. */
    private boolean offersDefault() {
        return isOptional && (values instanceof Numbers || values instanceof Options || values instanceof Text);
    }

    ObjectNode schema() {
        ObjectNode schema = values.schema();
        if (isOptional) {
            schema.remove("minItems");
        }
        if (offersDefault() && schema.has("enum")) {
            schema.withArrayProperty("enum").add(DEFAULT);
        } else if (offersDefault()) {
            String pattern = schema.path("pattern").asText();
            schema = Schemas.matching("(" + DEFAULT + "|" + pattern.substring(1, pattern.length() - 1) + ")");
        }
        return schema.has("pattern") ? schema.put("description", words()) : schema;
    }

    String words() {
        return values.words() + (offersDefault() ? ", or " + DEFAULT : "");
    }

    /** A null node for the default; null if the answer is not legal. */
    @Nullable
    JsonNode read(JsonNode answer) {
        boolean isLeftOut =
                answer.isNull() || answer.isMissingNode() || answer.asText().equalsIgnoreCase(DEFAULT);
        JsonNode value = isOptional && isLeftOut ? null : values.read(answer);
        return value == null && isOptional && (isLeftOut || (answer.isArray() && answer.isEmpty()))
                ? NullNode.getInstance()
                : value;
    }
}
