package io.omerta.scenarios.workload;

import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.schema.Key;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/** The moves of a workload that a plan can name. A move is the text of a JSON object with a {@code type} and that type's keys. */
@API(status = API.Status.STABLE)
public interface PlanVocabulary {
    PlanVocabulary NONE = adding("", List.of());

    /**
     * A type of move.
     *
     * @param meaning one sentence for the attacker
     * @param actor the key that names the acting node or nodes, which the attacker must control
     */
    record MoveType(String name, String meaning, List<Key<?>> keys, String actor) {}

    List<MoveType> types();

    /** The rules of the protocol in words, each line with its end, for the briefing; "" if its source says them. */
    default String rules() {
        return "";
    }

    /** @param moves valid, and within the attacker's means */
    List<ScenarioChange> changes(List<String> moves);

    /** The reverse: the moves that the fuzzer has added to a scenario. */
    List<String> moves(ScenarioValues base, ScenarioValues attacked);

    /** Moves that are entries of one list, as they are written. */
    static PlanVocabulary adding(String list, List<MoveType> types) {
        return new PlanVocabulary() {
            @Override
            public List<MoveType> types() {
                return types;
            }

            @Override
            public List<ScenarioChange> changes(List<String> moves) {
                return moves.stream()
                        .map(move -> ScenarioChange.add(list, move))
                        .toList();
            }

            @Override
            public List<String> moves(ScenarioValues base, ScenarioValues attacked) {
                return types.isEmpty() ? List.of() : added(list, base, attacked);
            }
        };
    }

    /** The entries that a list has gained, each as JSON. */
    static List<String> added(String list, ScenarioValues base, ScenarioValues attacked) {
        return IntStream.range(base.length(list), attacked.length(list))
                .mapToObj(i -> Json.text(Json.tree(Objects.requireNonNull(attacked.data(list + "[" + i + "]")))))
                .toList();
    }
}
