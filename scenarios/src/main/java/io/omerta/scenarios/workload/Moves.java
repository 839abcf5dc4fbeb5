package io.omerta.scenarios.workload;

import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apiguardian.api.API;

/** The moves that one search chooses from. For each run it takes one option of each choice, and it varies the runs that showed something new. */
@API(status = API.Status.STABLE)
public interface Moves {
    Moves NONE = adding("", List.of());

    /**
     * What moves are drawn for. In a large network, the nodes are those that were busiest in the undisturbed run.
     *
     * @param nodes the names that a move may use
     * @param controlled the nodes that may lie
     * @param wholeNanos how long the undisturbed run lasts
     * @param plansOnly whether to keep to what the {@link PlanVocabulary} can express
     * @param streams the only source of randomness
     */
    record Context(
            List<String> nodes, List<String> controlled, long wholeNanos, boolean plansOnly, RandomStreams streams) {}

    /** The options of each choice, as text. The search starts with the first of each, and "" stands for no move. */
    List<List<String>> choices();

    /** @param chosen one option of each choice */
    List<ScenarioChange> changes(List<String> chosen);

    /** Further runs with fresh draws for each that varies an earlier one. For moves that matter without taking rare transitions. */
    default int freshRuns() {
        return 0;
    }

    /**
     * The options of a choice that may also stay unused.
     *
     * @param nothing how often no move is chosen, for each time that one is
     */
    static List<String> optional(List<String> options, double nothing) {
        List<String> all = new ArrayList<>(Collections.nCopies((int) Math.ceil(options.size() * nothing), ""));
        all.addAll(options);
        return all;
    }

    /** Moves whose options are entries of one list, as YAML in flow style. */
    static Moves adding(String list, List<List<String>> choices) {
        return new Moves() {
            @Override
            public List<List<String>> choices() {
                return choices;
            }

            @Override
            public List<ScenarioChange> changes(List<String> chosen) {
                return chosen.stream()
                        .filter(option -> !option.isEmpty())
                        .map(option -> ScenarioChange.add(list, option))
                        .toList();
            }
        };
    }
}
