package io.omerta.sim.agents.redteam.legal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.omerta.sim.agents.llm.LetterCase;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One of some names. */
public record Options(List<String> names) implements Values {
    public Options {
        names = List.copyOf(names);
    }

    @Override
    public ObjectNode schema() {
        return Schemas.oneOf(names);
    }

    @Override
    public String words() {
        return "one of " + Schemas.listed(names);
    }

    @Override
    public @Nullable JsonNode read(JsonNode answer) {
        String name = LetterCase.match(answer.asText(), names);
        return answer.isTextual() && names.contains(name) ? TextNode.valueOf(name) : null;
    }

    @Override
    public JsonNode nearest(JsonNode given) {
        return Objects.requireNonNullElse(read(given), TextNode.valueOf(names.get(names.size() - 1)));
    }

    @Override
    public boolean isEmpty() {
        return names.isEmpty();
    }

    @Override
    public @Nullable JsonNode fixed() {
        return names.size() == 1 ? TextNode.valueOf(names.get(0)) : null;
    }
}
