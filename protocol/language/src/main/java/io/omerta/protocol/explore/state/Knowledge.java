package io.omerta.protocol.explore.state;

import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import io.omerta.protocol.wire.ValueMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What liars know in a state. Values have numbers, so that each is taken apart once, however often it is seen. */
final class Knowledge {
    private final Reactions reactions;
    private final Map<Value, Integer> numbers = new LinkedHashMap<>();
    private final List<Value> values = new ArrayList<>();
    private final Map<Integer, int[]> ofLetters = new LinkedHashMap<>();
    private final Map<Integer, int[]> ofActors = new LinkedHashMap<>();

    Knowledge(Reactions reactions) {
        this.reactions = reactions;
    }

    int number(Value value) {
        int number = numbers.computeIfAbsent(value, unknown -> values.size());
        if (number == values.size()) {
            values.add(value);
        }
        return number;
    }

    Value value(int number) {
        return values.get(number);
    }

    /** Numbers of the values in each letter from or to a liar, then in each liar's machine; a value before its parts. */
    List<int[]> of(SystemState state) {
        List<int[]> known = new ArrayList<>();
        for (long word : state.letters) {
            if (Flight.isOfLiar(word)) {
                known.add(ofLetters.computeIfAbsent(
                        Flight.number(word),
                        letter -> parts(List.of(reactions.letter(letter).body()))));
            }
        }
        for (ActorState actor : state.actors) {
            if (actor.member.byzantine()) {
                known.add(ofActors.computeIfAbsent(actor.number, unknown -> parts(held(actor.configuration))));
            }
        }
        return known;
    }

    private static List<Value> held(Configuration configuration) {
        List<Value> held = new ArrayList<>(configuration.variables());
        configuration.waiting().forEach(waiting -> held.add(waiting.body()));
        return held;
    }

    private int[] parts(List<Value> wholes) {
        Set<Integer> known = new LinkedHashSet<>();
        learn(wholes, known);
        return known.stream().mapToInt(Integer::intValue).toArray();
    }

    private void learn(List<Value> wholes, Set<Integer> known) {
        for (Value value : wholes) {
            if (value instanceof Value.Absent || !known.add(number(value))) {
                continue;
            }
            if (value instanceof Struct struct) {
                learn(struct.values(), known);
            } else if (value instanceof ValueList list) {
                learn(list.elements(), known);
            } else if (value instanceof ValueMap map) {
                learn(map.keys(), known);
                learn(map.values(), known);
            }
        }
    }
}
