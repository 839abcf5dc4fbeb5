package io.omerta.sim.history;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges the operations on one register (Herlihy and Wing, 1990), and finds the few that conflict.
 *
 * <p>Deleting operations would make false witnesss: without its write, any read is wrong. So the others are only made uncertain. A
 * witness is a set of results that no order explains, whichever of the other operations took effect.
 */
final class Linearizability {
    /** Finding a witness takes many searches, most of them short. */
    private static final int WITNESS_EFFORT = 4;

    private final List<Operation> history;
    private final List<Operation> changes;
    private final long steps;

    private Linearizability(List<Operation> history, long steps) {
        this.history = history;
        this.changes = history.stream().filter(Linearizability::mayChange).toList();
        this.steps = steps;
    }

    static Judgement judge(List<Operation> history, long steps) {
        List<Operation> results = History.results(history);
        for (Operation operation : results) {
            if (operation.call().is(Call.CAS) && !(operation.result() instanceof Boolean)) {
                return Judgement.violated("a compare-and-set must return true or false", operation);
            }
        }
        if (results.stream().allMatch(operation -> operation.call().is(Call.WRITE))) {
            return Judgement.idle("no read succeeded");
        }
        return new Linearizability(history, steps).judge(results);
    }

    /** The value that a read returned or a compare-and-set expected. */
    static @Nullable Object sought(Operation operation) {
        return operation.call().is(Call.READ)
                ? operation.result()
                : operation.call().expected();
    }

    static boolean isMismatch(Operation operation) {
        return operation.call().is(Call.CAS) && Boolean.FALSE.equals(operation.result());
    }

    private static boolean mayChange(Operation operation) {
        return !operation.call().is(Call.READ)
                && operation.outcome() != Operation.Outcome.FAILED
                && !isMismatch(operation);
    }

    private Judgement judge(List<Operation> results) {
        List<Operation> suspects = Zones.suspects(results, changes);
        boolean isConfirmed = conflict(suspects, new Steps(steps, history.size()));
        // Then the search only has to find out whether there was an earlier violation of another kind.
        List<Operation> searched =
                isConfirmed ? results.subList(0, results.indexOf(suspects.get(suspects.size() - 1))) : results;
        Steps budget = new Steps(steps, history.size());
        if (conflict(searched, budget)) {
            return explained(witness(searched));
        }
        if (isConfirmed) {
            return explained(witness(suspects));
        }
        return budget.areSpent() ? Judgement.outOfSteps() : Judgement.HOLDS;
    }

    /** Whether these results are certainly impossible, whatever the other operations did. */
    private boolean conflict(List<Operation> results, Steps budget) {
        if (results.isEmpty() || budget.areSpent()) {
            return false;
        }
        List<Operation> certain = byCall(results);
        Set<Integer> calls = new LinkedHashSet<>();
        certain.forEach(operation -> calls.add(operation.called().order()));
        int end = certain.stream().mapToInt(each -> each.ended().order()).max().orElseThrow();
        Set<@Nullable Object> initial = new LinkedHashSet<>(Collections.singleton(null));
        List<Operation> possible = new ArrayList<>();
        for (Operation change : changes) {
            if (change.precedes(certain.get(0))) {
                initial.add(change.call().value());
            } else if (change.called().order() < end
                    && !calls.contains(change.called().order())) {
                possible.add(change);
            }
        }
        budget.take(changes.size() / 8);
        return new RegisterSearch(certain, possible, budget).refutes(initial);
    }

    /** The first result that cannot be explained, with the latest ones that it contradicts. Larger if the steps run out. */
    private List<Operation> witness(List<Operation> results) {
        Steps total = new Steps(Math.min(steps, Long.MAX_VALUE / WITNESS_EFFORT) * WITNESS_EFFORT, 10 * history.size());
        int count = least(results.size(), n -> conflictWithin(results.subList(0, n), total));
        List<Operation> needed = new ArrayList<>(List.of(results.get(count - 1)));
        List<Operation> rest = byCall(results.subList(0, count - 1));
        while (!rest.isEmpty() && !total.areSpent()) {
            List<Operation> candidates = rest;
            int kept = least(rest.size(), n -> conflictWithin(joined(needed, last(candidates, n)), total));
            rest = last(rest, kept);
            if (kept > 0) {
                needed.add(rest.get(0));
                rest = last(rest, kept - 1);
            }
        }
        return joined(needed, rest);
    }

    /** One hard search must not take the steps of all others. */
    private boolean conflictWithin(List<Operation> results, Steps total) {
        if (total.areSpent()) {
            return false;
        }
        Steps share = new Steps(steps / WITNESS_EFFORT, history.size());
        boolean found = conflict(results, share);
        total.take(share.taken());
        return found;
    }

    /** The least number that suffices, given that {@code most} does. Small ones are tried first, since they are cheap. */
    private static int least(int most, IntPredicate suffices) {
        int low = 0;
        int high = most;
        while (low < high) {
            int middle = (int) Math.min(2L * low, (low + high) >>> 1);
            if (suffices.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return high;
    }

    /** Adds the writes of the values that were found, without which a reader could not follow. */
    private Judgement explained(List<Operation> conflicting) {
        List<Operation> all = new ArrayList<>(conflicting);
        for (Operation reader : last(byCall(conflicting), JudgedHistory.SHOWN_MAX)) {
            if (!reader.call().is(Call.WRITE) && !isMismatch(reader)) {
                source(reader).ifPresent(all::add);
            }
        }
        Operation last = conflicting.get(0);
        String reason = "no order of these operations explains their results";
        if (conflicting.size() == 1 && !isMismatch(last)) {
            reason = "an operation found " + Values.excerpt(sought(last)) + ", which no write had stored";
        } else if (conflicting.size() == 2 && last.call().is(Call.READ) && isSeenBefore(conflicting.get(1), last)) {
            Operation newer = conflicting.get(1);
            boolean isRead = newer.call().is(Call.READ);
            reason = "a read returned " + Values.excerpt(last.result()) + " after "
                    + Values.excerpt(isRead ? newer.result() : newer.call().value()) + " had been "
                    + (isRead ? "read" : "written");
        }
        return new Judgement(Judgement.Kind.VIOLATED, reason, all);
    }

    private static boolean isSeenBefore(Operation one, Operation other) {
        return one.precedes(other) && !isMismatch(one);
    }

    /** The latest write of the value that an operation found; one that failed only if there is no other. */
    private Optional<Operation> source(Operation reader) {
        return history.stream()
                .filter(write -> !write.call().is(Call.READ)
                        && write.id() != reader.id()
                        && write.called().order() < reader.ended().order()
                        && Objects.equals(write.call().value(), sought(reader)))
                .max(Comparator.comparing(Linearizability::mayChange)
                        .thenComparingInt(write -> write.called().order()));
    }

    private static List<Operation> byCall(List<Operation> operations) {
        return operations.stream()
                .sorted(Comparator.comparingInt(operation -> operation.called().order()))
                .toList();
    }

    private static List<Operation> last(List<Operation> operations, int count) {
        return operations.subList(Math.max(0, operations.size() - count), operations.size());
    }

    private static List<Operation> joined(List<Operation> one, List<Operation> other) {
        return Stream.concat(one.stream(), other.stream()).toList();
    }
}
