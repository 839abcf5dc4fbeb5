package io.omerta.sim.history;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A property of histories. Each key is an object of its own, and is judged alone.
 *
 * @param id names the property in reports and for {@code --except}
 * @param statement the property in words
 * @param operations the names of those that it knows
 */
public record Checker(String id, String statement, List<String> operations, Rule rule) {
    /** Enough for the histories of a few dozen clients, and little enough to end within seconds. */
    public static final long STEPS_DEFAULT = 1_000_000;

    /** Judges the operations on one key. */
    @FunctionalInterface
    public interface Rule {
        /**
         * @param history in the order of calls
         * @param steps the most that a search may take, besides what is proportional to the history's length
         */
        Judgement judge(List<Operation> history, long steps);
    }

    public Checker {
        operations = List.copyOf(operations);
    }

    /**
     * The earliest violation, if there is one.
     *
     * @param history in the order of calls
     * @param steps limits the search for each key; unlike a time, it gives the same verdict on every computer
     */
    public Judgement judge(List<Operation> history, long steps) {
        if (history.stream().noneMatch(each -> each.isOk() && !each.isProbe())) {
            return Judgement.idle(history.isEmpty() ? "no operation was called" : "no operation succeeded");
        }
        Map<@Nullable Object, List<Operation>> byKey = new LinkedHashMap<>();
        for (Operation operation : history) {
            byKey.computeIfAbsent(operation.call().key(), key -> new ArrayList<>())
                    .add(operation);
        }
        return byKey.values().stream()
                .map(part -> rule.judge(part, steps))
                .reduce(Checker::graver)
                .orElseThrow();
    }

    private static Judgement graver(Judgement one, Judgement other) {
        int comparison = one.kind().compareTo(other.kind());
        return comparison > 0 || (comparison == 0 && one.nanos() <= other.nanos()) ? one : other;
    }
}
