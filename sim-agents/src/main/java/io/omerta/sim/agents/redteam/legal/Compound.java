package io.omerta.sim.agents.redteam.legal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.llm.Json;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An optional object whose fields are independent of each other. */
public record Compound(List<Blank> fields) implements Values {
    @Override
    public ObjectNode schema() {
        ObjectNode properties = Json.object();
        fields.forEach(field -> properties.set(field.name(), WholePlan.schema(field)));
        return Schemas.object(properties);
    }

    @Override
    public String words() {
        return fields.stream().map(Blank::name).collect(Collectors.joining(", ", "an object with ", ""));
    }

    @Override
    public @Nullable JsonNode read(JsonNode answer) {
        return nearest(answer).equals(answer) ? answer : null;
    }

    @Override
    public boolean understands(JsonNode given) {
        return fields.stream().allMatch(field -> field.values().understands(given.path(field.name())));
    }

    @Override
    public JsonNode nearest(JsonNode given) {
        ObjectNode value = Json.object();
        fields.forEach(field -> value.set(field.name(), field.values().nearest(given.path(field.name()))));
        return value;
    }

    @Override
    public boolean needsSteps() {
        return true;
    }

    @Override
    public JsonNode inSteps(String name, Question question) {
        if (!question.ask("whether the move has " + name, Flag.ANY).asBoolean()) {
            return NullNode.getInstance();
        }
        ObjectNode value = Json.object();
        fields.forEach(field -> value.set(field.name(), question.ask(name + "." + field.name(), field.values())));
        return value;
    }
}
