package io.omerta.sim.agents.search;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** A {@link Search} over what an attacker chooses within one replication. */
public final class WorstChoices {
    private WorstChoices() {}

    /** The choices that do most harm. */
    public static List<Integer> of(List<Integer> sizes, int tries, long seed, ToDoubleFunction<List<Integer>> harm) {
        List<SearchSpec.Setting> settings = IntStream.range(0, sizes.size())
                .mapToObj(place -> new SearchSpec.Setting(
                        Integer.toString(place),
                        IntStream.range(0, sizes.get(place))
                                .mapToObj(Integer::toString)
                                .toList(),
                        0))
                .toList();
        Search.Found found = Search.of(
                new SearchSpec(SearchMethod.CLIMBING, settings, List.of(new SearchSpec.Objective("harm", true)), tries),
                seed,
                (changes, repetition) -> List.of(harm.applyAsDouble(choices(settings, changes))));
        return choices(settings, Objects.requireNonNull(found).best().changes());
    }

    private static List<Integer> choices(List<SearchSpec.Setting> settings, Map<String, String> changes) {
        return settings.stream()
                .map(setting -> Integer.valueOf(changes.getOrDefault(setting.key(), "0")))
                .toList();
    }
}
