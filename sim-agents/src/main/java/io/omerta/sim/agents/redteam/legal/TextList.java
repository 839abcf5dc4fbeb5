package io.omerta.sim.agents.redteam.legal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.llm.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Names that nobody has listed, such as a program's timers. The first eight count. */
public record TextList(Text text, boolean mayBeEmpty) implements Values {
    private static final int COUNT_MAX = 8;

    @Override
    public ObjectNode schema() {
        ObjectNode list = Schemas.type("array").put("maxItems", COUNT_MAX).set("items", text.schema());
        return mayBeEmpty ? list : list.put("minItems", 1);
    }

    @Override
    public String words() {
        return "a list of up to " + COUNT_MAX + " names, " + text.words();
    }

    @Override
    public @Nullable JsonNode read(JsonNode answer) {
        boolean isLegal = answer.isArray()
                && (mayBeEmpty || !answer.isEmpty())
                && answer.valueStream().allMatch(name -> text.read(name) != null);
        return isLegal ? nearest(answer) : null;
    }

    @Override
    public JsonNode nearest(JsonNode given) {
        List<JsonNode> names = given.valueStream()
                .filter(name -> text.read(name) != null)
                .limit(COUNT_MAX)
                .toList();
        return Json.tree(names.isEmpty() && !mayBeEmpty ? List.of(text.example()) : names);
    }
}
