package io.omerta.protocol.explore.trace;

import io.omerta.protocol.explore.setup.ValueText;
import io.omerta.protocol.explore.state.ActorState;
import io.omerta.protocol.explore.state.Letter;
import io.omerta.protocol.explore.state.SystemState;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import io.omerta.protocol.wire.ValueMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A run in the Informal Trace Format, which model checkers and viewers of traces exchange (Apalache, ADR 015): a JSON object
 * with a value of every variable in every state. Integers are {@code {"#bigint": "5"}}, maps {@code {"#map": [[key, value]]}}.
 */
public final class InformalTrace {
    /** The message, call or fault that led to a state. */
    static final String MOVE = "move";

    private static final String IN_FLIGHT = "in_flight";

    private InformalTrace() {}

    /**
     * The run as a tree of maps, lists and texts, ready to be written as JSON.
     *
     * @param description what it shows, for people
     */
    public static Map<String, Object> of(ToldRun run, String description) {
        Map<String, Object> trace = new LinkedHashMap<>();
        Map<String, Object> meta = new LinkedHashMap<>();
        meta.put("format", "ITF");
        meta.put("format-description", "https://apalache-mc.org/docs/adr/015adr-trace.html");
        meta.put("description", description);
        trace.put("#meta", meta);
        trace.put(
                "vars",
                run.steps().isEmpty()
                        ? List.of()
                        : List.copyOf(run.steps().get(0).state().keySet()));
        List<Object> states = new ArrayList<>();
        for (ToldRun.ToldStep step : run.steps()) {
            Map<String, Object> state = new LinkedHashMap<>();
            Map<String, Object> index = new LinkedHashMap<>();
            index.put("index", states.size());
            state.put("#meta", index);
            state.putAll(step.state());
            states.add(state);
        }
        trace.put("states", states);
        return trace;
    }

    /** Every variable of a state: each member with its own, what is in flight, and what led here. */
    static Map<String, Object> state(SystemState state, List<Letter> inFlight, String move, ValueText text) {
        Map<String, Object> variables = new LinkedHashMap<>();
        variables.put(MOVE, move);
        for (ActorState actor : state.actors) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("state", actor.state().name());
            for (int slot = 0; slot < actor.configuration.variables().size(); slot++) {
                fields.put(
                        actor.configuration.actor().variables().get(slot).name(),
                        value(actor.configuration.variable(slot), text));
            }
            variables.put(actor.member.name(), fields);
        }
        List<Object> letters = new ArrayList<>();
        for (Letter letter : inFlight) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("from", letter.from().name());
            fields.put("to", letter.to().name());
            fields.put("message", letter.message().name());
            fields.put("body", value(letter.body(), text));
            letters.add(fields);
        }
        variables.put(IN_FLIGHT, letters);
        return variables;
    }

    private static Object value(Value value, ValueText text) {
        if (value instanceof Value.Int number) {
            return integer(number.value());
        }
        if (value instanceof Value.Bool truth) {
            return truth.value();
        }
        if (value instanceof ValueList list) {
            return list.elements().stream().map(each -> value(each, text)).toList();
        }
        if (value instanceof ValueMap map) {
            List<Object> pairs = new ArrayList<>();
            for (Value key : map.keys()) {
                pairs.add(List.of(value(key, text), value(map.values().get(pairs.size()), text)));
            }
            return tagged("#map", pairs);
        }
        if (value instanceof Struct struct) {
            Map<String, Object> fields = new LinkedHashMap<>();
            for (String field : struct.shape().fields()) {
                fields.put(field, value(struct.get(fields.size()), text));
            }
            return fields;
        }
        return text.of(value);
    }

    private static Object integer(long value) {
        return tagged("#bigint", Long.toString(value));
    }

    private static Map<String, Object> tagged(String tag, Object value) {
        Map<String, Object> tagged = new LinkedHashMap<>();
        tagged.put(tag, value);
        return tagged;
    }
}
