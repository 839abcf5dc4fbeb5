package io.omerta.sim.agents.redteam;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.llm.ChatTool;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.legal.LegalMoves;
import io.omerta.sim.agents.redteam.legal.Schemas;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.RefinedSchema;
import io.omerta.sim.schema.SchemaNode;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * The JSON Schema of a plan, from the keys of its moves, in the subset that strict servers accept. They want every field required,
 * so a field without a fixed default may be null. Cassettes hash it.
 *
 * @param limitsLengths whether the server accepts limits on lists; Anthropic's does not
 * @param types what a model may write for a key
 * @param patterns of a text or quantity; "" for any
 * @param lengths the limit of a list
 */
public record PlanTool(
        boolean limitsLengths,
        Function<Key<?>, SchemaNode<?>> types,
        Function<SchemaNode<?>, String> patterns,
        ToIntFunction<ListSchema<?>> lengths) {
    static final String NAME = "plan";
    static final String MOVES = "moves";
    static final String NOTES = "notes";

    /** @param moves the keys of each type */
    public ChatTool of(Map<String, List<Key<?>>> moves, boolean mayBeEmpty, int movesMax) {
        ObjectNode move = Json.object();
        ArrayNode kinds = move.putArray("anyOf");
        moves.forEach((type, keys) ->
                kinds.add(object(Json.object().set(LegalMoves.TYPE, value(ChoiceSchema.of(type, type))), keys)));
        ObjectNode list = list(move, movesMax);
        ObjectNode plan = Json.object().set(MOVES, mayBeEmpty ? list : list.put("minItems", 1));
        return new ChatTool(NAME, "Try a plan", Schemas.object(plan.set(NOTES, Schemas.type("string"))));
    }

    private ObjectNode object(ObjectNode fields, List<Key<?>> keys) {
        for (Key<?> key : keys) {
            ObjectNode value = value(types.apply(key));
            if (key.isRequired() || key.defaultNode() != null) {
                fields.set(key.name(), value);
            } else {
                fields.putObject(key.name())
                        .putArray("anyOf")
                        .add(Schemas.type("null"))
                        .add(value);
            }
        }
        return Schemas.object(fields);
    }

    private ObjectNode value(SchemaNode<?> schema) {
        return switch (schema) {
            case RefinedSchema<?, ?> refined -> value(refined.base());
            case ListSchema<?> list -> list(value(list.element()), lengths.applyAsInt(list));
            case ObjectSchema<?> object -> object(Json.object(), object.keys());
            case ChoiceSchema<?> choice ->
                Schemas.type("string").set("enum", Json.tree(choice.options().keySet()));
            case ProbabilitySchema _, NumberSchema _ -> Schemas.type("number");
            case IntegerSchema _ -> Schemas.type("integer");
            case BooleanSchema _ -> Schemas.type("boolean");
            default ->
                patterns.apply(schema).isEmpty() ? Schemas.type("string") : Schemas.matching(patterns.apply(schema));
        };
    }

    private ObjectNode list(ObjectNode item, int most) {
        ObjectNode list = Schemas.type("array").set("items", item);
        return limitsLengths ? list.put("maxItems", most) : list;
    }
}
