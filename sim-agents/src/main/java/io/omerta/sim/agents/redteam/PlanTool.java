package io.omerta.sim.agents.redteam;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.llm.ChatTool;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Field;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.MoveKind;
import java.util.List;

/** The JSON Schema of a plan. Strict servers want every field required, so a field without a fixed default may be null. Cassettes hash it. */
final class PlanTool {
    static final String NAME = "plan";
    static final String MOVES = "moves";
    static final String NOTES = "notes";

    private PlanTool() {}

    /** @param limitsLengths whether the server accepts limits on lists; Anthropic's does not */
    static ChatTool of(Challenge challenge, boolean limitsLengths) {
        ObjectNode moves = type("array").put("minItems", 1);
        if (limitsLengths) {
            moves.put("maxItems", challenge.means().movesMax());
        }
        ArrayNode kinds = moves.putObject("items").putArray("anyOf");
        for (MoveKind kind : challenge.means().moves()) {
            ObjectNode fields = Json.object().set(Move.TYPE, choice(List.of(kind.word())));
            for (Field field : kind.offeredFields()) {
                ObjectNode value = value(field, challenge);
                if (limitsLengths && value.has("items")) {
                    value.put("maxItems", namesMax(field, challenge));
                }
                if (field.isRequired() || field.fallback() != null) {
                    fields.set(field.name(), value);
                } else {
                    fields.putObject(field.name())
                            .putArray("anyOf")
                            .add(type("null"))
                            .add(value);
                }
            }
            kinds.add(object(fields));
        }
        ObjectNode plan = Json.object().set(MOVES, moves);
        return new ChatTool(NAME, "Try a plan", object(plan.set(NOTES, type("string"))));
    }

    private static int namesMax(Field field, Challenge challenge) {
        return (field.type() == Field.Type.LISTED ? challenge.listed() : challenge.honest()).size();
    }

    private static ObjectNode value(Field field, Challenge challenge) {
        return switch (field.type()) {
            case NEW_IDENTITY, NEW_LOCK, LOCK, MEMBER -> name();
            case OWN -> challenge.means().moves().contains(MoveKind.IDENTITY) ? name() : choice(challenge.accounts());
            case HONEST -> choice(challenge.honest());
            case HONEST_SET -> type("array").set("items", choice(challenge.honest()));
            case TIME, DURATION -> type("string")
                    .put("pattern", (field.min() < 0 ? "^-?" : "^") + "[0-9]{1,6} (s|min|h|d)$");
            case AMOUNT -> type("string").put("pattern", "^[0-9]{1,9}([.][0-9]{1,6})? cr$");
            case CHOICE -> choice(field.options());
            case FLAG -> type("boolean");
            case LISTED -> type("array").set("items", choice(challenge.listed()));
            case COUNT -> type("integer");
        };
    }

    private static ObjectNode object(ObjectNode properties) {
        ObjectNode object = type("object").put("additionalProperties", false);
        properties.fieldNames().forEachRemaining(object.putArray("required")::add);
        return object.set("properties", properties);
    }

    private static ObjectNode name() {
        return type("string").put("pattern", "^[A-Za-z][A-Za-z0-9_-]{0,31}$");
    }

    private static ObjectNode choice(List<String> options) {
        return type("string").set("enum", Json.tree(options));
    }

    private static ObjectNode type(String type) {
        return Json.object().put("type", type);
    }
}
