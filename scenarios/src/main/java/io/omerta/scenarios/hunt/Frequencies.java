package io.omerta.scenarios.hunt;

import io.omerta.sim.random.RandomStream;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * How often each of some things has happened in the runs of a search. What happens only under faults, such as a change of leader, can
 * be drawn once any run has shown it.
 */
final class Frequencies<K> {
    private static final class Tally {
        long count;
        int runs;
        int draws;
    }

    private final Map<K, Tally> tallies = new LinkedHashMap<>();

    void add(Map<K, Integer> ofRun) {
        ofRun.forEach((key, count) -> {
            if (tallies.size() < RunSteps.ENTRIES_MAX || tallies.containsKey(key)) {
                Tally tally = tallies.computeIfAbsent(key, first -> new Tally());
                tally.count += count;
                tally.runs++;
            }
        });
    }

    Set<K> keys() {
        return Collections.unmodifiableSet(tallies.keySet());
    }

    /** The number of all that pass a test, in runs that have any of them; at least 1. */
    double mean(Predicate<K> test) {
        return Math.max(
                1,
                tallies.keySet().stream().filter(test).mapToDouble(this::meanOf).sum());
    }

    double meanOf(K key) {
        Tally tally = tallies.get(key);
        return tally == null ? 1 : (double) tally.count / tally.runs;
    }

    /**
     * One that passes a test, whatever its number: one election must not be drowned by a thousand heartbeats. Of two it takes the one that
     * was drawn less, so that none waits long for its turn.
     */
    Optional<K> draw(Predicate<K> test, RandomStream stream) {
        List<Map.Entry<K, Tally>> all = tallies.entrySet().stream()
                .filter(entry -> test.test(entry.getKey()))
                .toList();
        if (all.isEmpty()) {
            return Optional.empty();
        }
        Map.Entry<K, Tally> one = all.get(stream.nextInt(all.size()));
        Map.Entry<K, Tally> other = all.get(stream.nextInt(all.size()));
        Map.Entry<K, Tally> chosen = other.getValue().draws < one.getValue().draws ? other : one;
        chosen.getValue().draws++;
        return Optional.of(chosen.getKey());
    }
}
