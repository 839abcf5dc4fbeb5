package io.omerta.sim.agents.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.Decision;
import io.omerta.sim.agents.decision.Domain;
import io.omerta.sim.agents.decision.LegalAction;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** Legal actions as the tools of a model, and its choice of one as a decision. */
final class DecisionTools {
    private static final String DELAY = "after_minutes";

    /** So that a model cannot postpone something beyond the end of time. */
    private static final long LONGEST_DELAY_MINUTES = 100_000;

    private DecisionTools() {}

    static List<ChatTool> of(List<LegalAction> actions) {
        return actions.stream()
                .map(action -> new ChatTool(action.name(), action.description(), schema(action, parameter -> "")))
                .toList();
    }

    /** The same with bounds, for {@link CommonDialect}: every instance of a schema is a legal decision. A parameter's meaning may be "". */
    static List<ChatTool> bounded(List<LegalAction> actions, UnaryOperator<String> meanings) {
        return actions.stream()
                .map(action -> new ChatTool(action.name(), action.description(), bounded(action, meanings)))
                .toList();
    }

    private static JsonNode bounded(LegalAction action, UnaryOperator<String> meanings) {
        JsonNode schema = schema(action, meanings);
        JsonNode properties = schema.get("properties");
        for (LegalAction.Parameter parameter : action.parameters()) {
            ObjectNode property = (ObjectNode) properties.get(parameter.name());
            if (parameter.domain() instanceof Domain.Range range) {
                property.put("minimum", range.least()).put("maximum", range.greatest());
            } else if (parameter.domain() instanceof Domain.FreeText text) {
                property.put("maxLength", text.longest());
            }
        }
        if (properties.get(DELAY) instanceof ObjectNode delay) {
            delay.put("minimum", 0).put("maximum", LONGEST_DELAY_MINUTES);
        }
        return schema;
    }

    /** Everything is required, as strict servers demand. Bounds are told in words, and held when the decision is checked. */
    private static JsonNode schema(LegalAction action, UnaryOperator<String> meanings) {
        ObjectNode schema = Json.object().put("type", "object").put("additionalProperties", false);
        ObjectNode properties = schema.putObject("properties");
        ArrayNode required = schema.putArray("required");
        for (LegalAction.Parameter parameter : action.parameters()) {
            properties.set(parameter.name(), schema(parameter, meanings.apply(parameter.name())));
            required.add(parameter.name());
        }
        if (!action.equals(LegalAction.WAIT)) {
            properties
                    .putObject(DELAY)
                    .put("type", "integer")
                    .put("description", "Minutes to let pass before, from 0 to " + LONGEST_DELAY_MINUTES);
            required.add(DELAY);
        }
        return schema;
    }

    private static ObjectNode schema(LegalAction.Parameter parameter, String meaning) {
        ObjectNode schema = Json.object();
        Domain domain = parameter.domain();
        if (domain instanceof Domain.Range) {
            schema.put("type", "integer");
        } else if (domain instanceof Domain.Choice choice) {
            ArrayNode names = schema.put("type", "string").putArray("enum");
            choice.names().forEach(names::add);
        } else if (domain instanceof Domain.FreeText) {
            schema.put("type", "string");
        } else {
            schema.put("type", "boolean");
        }
        Argument usual = parameter.usual();
        String words = domain.words() + (usual == null ? "" : "; usually " + usual.asText());
        return schema.put("description", meaning.isEmpty() ? words : meaning + "; " + words);
    }

    /** The decision that a choice is. It need not be a legal one. */
    static Decision decision(String tool, JsonNode arguments) {
        Map<String, Argument> given = new TreeMap<>();
        long delayMinutes = 0;
        for (Map.Entry<String, JsonNode> argument : arguments.properties()) {
            if (argument.getKey().equals(DELAY) && argument.getValue().canConvertToLong()) {
                delayMinutes = argument.getValue().asLong();
            } else {
                given.put(argument.getKey(), argument(argument.getValue()));
            }
        }
        // What is out of range becomes a decision that no request allows.
        boolean possible = delayMinutes >= 0 && delayMinutes <= LONGEST_DELAY_MINUTES;
        return new Decision(tool, given, possible ? TimeUnit.MINUTES.toNanos(delayMinutes) : -1);
    }

    private static Argument argument(JsonNode value) {
        if (value.isBoolean()) {
            return new Argument.Truth(value.asBoolean());
        }
        boolean whole = value.isNumber() && value.canConvertToLong() && value.asDouble() == value.asLong();
        return whole
                ? new Argument.Whole(value.asLong())
                : new Argument.Word(value.isTextual() ? value.asText() : Json.text(value));
    }
}
