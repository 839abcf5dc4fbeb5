package io.omerta.cli.options;

import io.omerta.scenarios.load.override.JointChanges;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.model.UnmeasuredMetric;
import io.omerta.sim.agents.search.SearchSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** How the settings of a search get into the scenario of the command line. */
public record SearchedSettings(ScenarioOptions scenarioOptions, SearchSpec search) {
    /** Null if the scenario has no search. */
    public static @Nullable SearchedSettings of(ScenarioOptions options, Scenario scenario) {
        SearchSpec search = scenario.subject().agents().search();
        return search == null ? null : new SearchedSettings(options, search);
    }

    /**
     * Checks the objectives, and every value by itself, before time is spent on any.
     *
     * @throws InvalidInputException if one is not valid, or would have no effect
     */
    public void refuseImpossible(Scenario scenario) {
        if (scenario.variants().isEmpty()) {
            UnmeasuredMetric.refuse(
                    scenario,
                    search.objectives().stream()
                            .map(SearchSpec.Objective::metric)
                            .toList(),
                    "\"agents.search\"");
        }
        for (SearchSpec.Setting setting : search.settings()) {
            int count = setting.values().size();
            // The second step of a range shows a fraction where a whole number belongs.
            IntStream checked =
                    setting.range() && count > 2 ? IntStream.of(0, 1, count - 1) : IntStream.range(0, count);
            if (!checked.allMatch(choice -> scenarioOptions.takes(setting.changes(choice)))) {
                throw new InvalidInputException(scenarioOptions.file() + ": the search cannot vary " + setting.key()
                        + ": the variant \"" + scenarioOptions.variant()
                        + "\" overrides it; remove it from the variant or from agents.search.vary");
            }
        }
    }

    /** The values that a search begins with, where the scenario has others. */
    public Map<String, String> beginning(Scenario scenario) {
        Map<String, String> beginning = new LinkedHashMap<>();
        for (SearchSpec.Setting setting : search.settings()) {
            Scenario changed = scenarioOptions.load(JointChanges.of(setting.changes(0), Map.of()));
            if (!changed.resolvedYaml().equals(scenario.resolvedYaml())) {
                beginning.putAll(setting.changes(0));
            }
        }
        return beginning;
    }

    /** The arguments of --set that make a point; a setting that is not among the changes has its first value. */
    public List<String> overrides(Map<String, String> changes) {
        List<String> all = JointChanges.of(changes, search.firsts());
        try {
            if (all.size() > changes.size()) {
                scenarioOptions.load(all);
            }
            return all;
        } catch (InvalidInputException noSuchKey) {
            return JointChanges.of(changes, Map.of()); // an object of another type need not have the keys of the first
        }
    }
}
