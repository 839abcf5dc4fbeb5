package io.omerta.scenarios.campaign;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.scenarios.hunt.PlanMoves;
import io.omerta.sim.agents.llm.ChatTool;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.RefinedSchema;
import io.omerta.sim.schema.SchemaNode;
import java.util.List;
import java.util.stream.Stream;

/** The JSON Schema of a plan against a scenario, in the subset that strict servers accept. Cassettes hash it. */
record ScenarioTool(PlanMoves moves, boolean limitsLengths) {
    private static final int LISTED_MAX = 20;

    ChatTool tool() {
        ObjectNode move = Json.object();
        ArrayNode kinds = move.putArray("anyOf");
        for (PlanMoves.Kind kind : moves.kinds()) {
            ObjectNode fields = Json.object().set(PlanMoves.TYPE, choice(List.of(kind.name())));
            kinds.add(object(withKeys(fields, kind.keys())));
        }
        ObjectNode plan = Json.object().set("moves", list(move));
        return new ChatTool("plan", "Try a plan", object(plan.set("notes", type("string"))));
    }

    private ObjectNode withKeys(ObjectNode fields, List<Key<?>> keys) {
        for (Key<?> key : keys) {
            ObjectNode value =
                    switch (key.name()) {
                        case "nodes" -> list(node(List.of()));
                        case "groups" -> list(list(node(List.of("others"))));
                        default -> value(key.type());
                    };
            if (key.isRequired() || key.defaultNode() != null) {
                fields.set(key.name(), value);
            } else {
                fields.putObject(key.name()).putArray("anyOf").add(type("null")).add(value);
            }
        }
        return fields;
    }

    private ObjectNode node(List<String> words) {
        return moves.nodes().size() > LISTED_MAX
                ? type("string")
                : choice(Stream.concat(moves.nodes().stream(), words.stream()).toList());
    }

    private ObjectNode value(SchemaNode<?> schema) {
        if (schema instanceof RefinedSchema<?, ?> refined) {
            return value(refined.base());
        }
        if (schema instanceof ListSchema<?> list) {
            return list(value(list.element()));
        }
        if (schema instanceof ObjectSchema<?> object) {
            return object(withKeys(Json.object(), object.keys()));
        }
        if (schema instanceof ChoiceSchema<?> choice) {
            return choice(List.copyOf(choice.options().keySet()));
        }
        if (schema instanceof QuantitySchema quantity
                && quantity.dimension() == QuantitySchema.signedDuration().dimension()) {
            return type("string")
                    .put(
                            "pattern",
                            "^(" + (quantity.forever() ? "forever|" : "") + (quantity.min() < 0 ? "-?" : "")
                                    + "[0-9]{1,9}([.][0-9]{1,6})? (ms|s|min|h))$");
        }
        if (schema instanceof ProbabilitySchema || schema instanceof NumberSchema) {
            return type("number");
        }
        return type(
                schema instanceof IntegerSchema ? "integer" : schema instanceof BooleanSchema ? "boolean" : "string");
    }

    private ObjectNode list(ObjectNode item) {
        ObjectNode list = type("array").set("items", item);
        return limitsLengths ? list.put("maxItems", LISTED_MAX) : list;
    }

    private static ObjectNode object(ObjectNode properties) {
        ObjectNode object = type("object").put("additionalProperties", false);
        properties.fieldNames().forEachRemaining(object.putArray("required")::add);
        return object.set("properties", properties);
    }

    private static ObjectNode choice(List<String> options) {
        return type("string").set("enum", Json.tree(options));
    }

    private static ObjectNode type(String type) {
        return Json.object().put("type", type);
    }
}
