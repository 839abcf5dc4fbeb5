package io.omerta.sim.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Searches for an order of the operations on one register that explains their results. It is the depth-first search of Wing and Gong
 * with the memory of states from Lowe, "Testing for linearizability" (2017). Five rules leave out choices without losing an order:
 *
 * <ul>
 *   <li>An operation that changes nothing is placed as soon as its result fits.
 *   <li>An operation of unknown outcome is placed only where the next one depends on it.
 *   <li>Values that no operation looks for count as one, and of equal operations only the most urgent is tried.
 *   <li>A value is not overwritten while a later operation needs it and nothing can restore it.
 *   <li>A state is skipped if it was reached before with fewer operations of unknown outcome.
 * </ul>
 */
final class RegisterSearch {
    /** In place of a value: a write needs none, and a read gives none. */
    private static final int NONE = -1;

    /** Stands for all values that no operation looks for. */
    private static final int UNSEEN = 0;

    /** What an operation needs and leaves in the register; {@code avoids} is the value that a compare-and-set did not find. */
    private record Action(int needs, int avoids, int gives) {
        boolean fits(int value) {
            return (needs == NONE || needs == value) && avoids != value;
        }
    }

    private record Certain(Action action, int called, int ended) {}

    /** Equal operations of unknown outcome, in the order of their calls. They own the bits of {@link State#used} from {@code first} on. */
    private record Possible(Action action, int first, List<Integer> calls) {
        int nextUnused(BitSet used) {
            return used.nextClearBit(first) - first;
        }
    }

    /**
     * Which certain operations have been placed: those before {@code next} that are not {@code open}.
     *
     * @param open those that may come next, the earliest end first
     * @param isOwed whether the last one placed had an unknown outcome, so that the next must depend on it
     */
    private record Place(int next, List<Certain> open, int value, boolean isOwed) {}

    /** @param isRetry whether the certain operations have been tried from here, and the possible ones are left */
    private record State(Place place, BitSet used, boolean isRetry) {}

    private final Map<@Nullable Object, Integer> numbers = new LinkedHashMap<>();
    private final List<Certain> certain = new ArrayList<>();
    private final List<Possible> possible = new ArrayList<>();
    private final List<List<Possible>> possibleByValue;
    private final int[] lastNeeding;
    private final int[] lastGiving;
    private final Map<Place, List<BitSet>> visited = new LinkedHashMap<>();
    private final Deque<State> stack = new ArrayDeque<>();
    private final Steps steps;

    /**
     * Both lists are in the order of calls.
     *
     * @param certainOnes took effect between their call and their end, with their result
     * @param possibleOnes writes and compare-and-sets that may have taken effect at any time after their call
     */
    RegisterSearch(List<Operation> certainOnes, List<Operation> possibleOnes, Steps steps) {
        this.steps = steps;
        for (Operation operation :
                Stream.concat(certainOnes.stream(), possibleOnes.stream()).toList()) {
            if (!operation.call().is(Call.WRITE)) {
                numbers.putIfAbsent(Linearizability.sought(operation), numbers.size() + 1);
            }
        }
        lastNeeding = new int[numbers.size() + 1];
        Arrays.fill(lastNeeding, NONE);
        lastGiving = lastNeeding.clone();
        certainOnes.forEach(this::addCertain);
        possibleByValue = Stream.<List<Possible>>generate(ArrayList::new)
                .limit(lastNeeding.length)
                .toList();
        addPossible(possibleOnes);
    }

    private void addCertain(Operation operation) {
        Action action = Linearizability.isMismatch(operation)
                ? new Action(NONE, number(operation.call().expected()), NONE)
                : action(operation);
        if (action.needs != NONE) {
            lastNeeding[action.needs] = certain.size();
        }
        if (action.gives != NONE) {
            lastGiving[action.gives] = certain.size();
        }
        certain.add(new Certain(
                action, operation.called().order(), operation.ended().order()));
    }

    private void addPossible(List<Operation> operations) {
        Map<Action, List<Integer>> calls = new LinkedHashMap<>();
        for (Operation operation : operations) {
            calls.computeIfAbsent(action(operation), any -> new ArrayList<>())
                    .add(operation.called().order());
        }
        int first = 0;
        for (Map.Entry<Action, List<Integer>> equal : calls.entrySet()) {
            Possible group = new Possible(equal.getKey(), first, equal.getValue());
            possible.add(group);
            possibleByValue.get(group.action.gives).add(group);
            first += group.calls.size() + 1; // a bit that stays clear ends each group
        }
    }

    private Action action(Operation operation) {
        Call call = operation.call();
        return new Action(
                call.is(Call.WRITE) ? NONE : number(Linearizability.sought(operation)),
                NONE,
                call.is(Call.READ) ? NONE : number(call.value()));
    }

    private int number(@Nullable Object value) {
        return numbers.getOrDefault(value, UNSEEN);
    }

    /**
     * @param initial the values that the register may hold at first
     * @return whether there is certainly no order; false also if the steps are spent
     */
    boolean refutes(Collection<@Nullable Object> initial) {
        initial.stream()
                .map(this::number)
                .distinct()
                .forEach(value -> stack.push(new State(admit(0, new ArrayList<>(), value), new BitSet(), false)));
        while (!stack.isEmpty() && !steps.areSpent()) {
            State state = stack.pop();
            if (state.place.open.isEmpty()) {
                return false;
            }
            if (state.isRetry) {
                tryPossible(state);
            } else if (isNew(state)) {
                tryCertain(state);
            }
        }
        return !steps.areSpent();
    }

    /** Opens every operation that was called before the first of the open ones ended. */
    private Place admit(int from, List<Certain> open, int value) {
        int next = from;
        while (next < certain.size() && (open.isEmpty() || certain.get(next).called < open.get(0).ended)) {
            Certain operation = certain.get(next++);
            int position = open.size();
            while (position > 0 && open.get(position - 1).ended > operation.ended) {
                position--;
            }
            open.add(position, operation);
        }
        steps.take(1 + open.size() / 8);
        return new Place(next, open, value, false);
    }

    private boolean isNew(State state) {
        List<BitSet> before = visited.computeIfAbsent(state.place, any -> new ArrayList<>(1));
        steps.take(before.size() * (1 + state.used.length() / 512L) / 8);
        if (!before.isEmpty()) {
            BitSet unused = new BitSet();
            unused.set(0, before.stream().mapToInt(BitSet::length).max().orElse(0));
            unused.andNot(state.used);
            if (before.stream().anyMatch(used -> !used.intersects(unused))) {
                return false;
            }
        }
        before.add(state.used);
        return true;
    }

    private void tryCertain(State state) {
        Place place = state.place;
        Map<Action, Certain> choices = new LinkedHashMap<>();
        for (Certain operation : place.open) {
            Action action = operation.action;
            if (!action.fits(place.value)) {
                continue;
            }
            if (action.gives == NONE) {
                place(state, operation);
                return;
            }
            if (!place.isOwed || action.needs != NONE) {
                choices.putIfAbsent(action, operation);
            }
        }
        if (!possible.isEmpty()) {
            stack.push(new State(place, state.used, true));
        }
        List<Certain> ordered = List.copyOf(choices.values());
        for (int i = ordered.size() - 1; i >= 0 && !steps.areSpent(); i--) {
            place(state, ordered.get(i));
        }
    }

    private void place(State state, Certain operation) {
        List<Certain> open = new ArrayList<>(state.place.open);
        open.remove(operation);
        int value = operation.action.gives == NONE ? state.place.value : operation.action.gives;
        push(state.place.value, admit(state.place.next, open, value), state.used);
    }

    private void tryPossible(State state) {
        Place place = state.place;
        for (Possible group : useful(state)) {
            Action action = group.action;
            if (action.fits(place.value) && action.gives != place.value && (!place.isOwed || action.needs != NONE)) {
                BitSet used = (BitSet) state.used.clone();
                used.set(group.first + group.nextUnused(used));
                if (!steps.take(1 + used.length() / 512)) {
                    return;
                }
                push(place.value, new Place(place.next, place.open, action.gives, true), used);
            }
        }
    }

    /** The available groups that lead, alone or through compare-and-sets, to a value that an open operation waits for. */
    private List<Possible> useful(State state) {
        Set<Integer> wanted = new LinkedHashSet<>();
        for (Certain operation : state.place.open) {
            if (operation.action.avoids != NONE) {
                return anyChange(state);
            }
            wanted.add(operation.action.needs);
        }
        List<Possible> useful = new ArrayList<>();
        Deque<Integer> queue = new ArrayDeque<>(wanted);
        while (!queue.isEmpty()) {
            int value = queue.remove();
            if (value == NONE || value == state.place.value) {
                continue;
            }
            steps.take(possibleByValue.get(value).size() / 8);
            for (Possible group : possibleByValue.get(value)) {
                if (isAvailable(group, state)) {
                    steps.take(1);
                    useful.add(group);
                    if (wanted.add(group.action.needs)) {
                        queue.add(group.action.needs);
                    }
                }
            }
        }
        return useful;
    }

    /** All available groups. Those whose value nothing needs come last, and so are tried first. */
    private List<Possible> anyChange(State state) {
        steps.take(possible.size() / 8);
        return Stream.concat(
                        possible.stream().filter(group -> group.action.gives != UNSEEN),
                        possibleByValue.get(UNSEEN).stream())
                .filter(group -> isAvailable(group, state))
                .toList();
    }

    private static boolean isAvailable(Possible group, State state) {
        int member = group.nextUnused(state.used);
        return member < group.calls.size() && group.calls.get(member) < state.place.open.get(0).ended;
    }

    private void push(int before, Place place, BitSet used) {
        if (before == place.value || !isNeeded(before, place) || canReturn(before, place, used)) {
            stack.push(new State(place, used, false));
        }
    }

    private boolean isNeeded(int value, Place place) {
        return lastNeeding[value] >= place.next || place.open.stream().anyMatch(open -> open.action.needs == value);
    }

    private boolean canReturn(int value, Place place, BitSet used) {
        return lastGiving[value] >= place.next
                || place.open.stream().anyMatch(open -> open.action.gives == value)
                || possibleByValue.get(value).stream().anyMatch(group -> group.nextUnused(used) < group.calls.size());
    }
}
