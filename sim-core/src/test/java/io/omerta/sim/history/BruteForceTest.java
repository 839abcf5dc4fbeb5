package io.omerta.sim.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.history.Judgement.Kind;
import io.omerta.sim.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares each checker with its definition, tried in all ways, on small histories of services that are sometimes wrong. */
class BruteForceTest {
    private static final int SAMPLES = Integer.getInteger("omerta.checkers.samples", 5_000);
    private static final long SEED = Long.getLong("omerta.checkers.seed", 1);

    private static void compare(
            Checker checker, Function<Random, List<Operation>> draw, Predicate<List<Operation>> isValid) {
        Random random = new Random(SEED);
        int[] kinds = new int[Kind.values().length];
        for (int sample = 0; sample < SAMPLES; sample++) {
            List<Operation> history = draw.apply(random);
            Judgement judgement = checker.judge(history, Checker.STEPS_DEFAULT);
            kinds[judgement.kind().ordinal()]++;
            assertNotEquals(Kind.UNDECIDED, judgement.kind());
            assertEquals(isValid.test(history), judgement.kind() != Kind.VIOLATED, history::toString);
            if (checker.equals(Checkers.LINEARIZABLE) && judgement.kind() == Kind.VIOLATED) {
                assertFalse(hasOrder(history, judgement.witness()::contains, new HashMap<>()), history::toString);
            }
        }
        assertTrue(kinds[Kind.HOLDS.ordinal()] > SAMPLES / 10, "too few histories hold");
        assertTrue(kinds[Kind.VIOLATED.ordinal()] > SAMPLES / 10, "too few histories are violations");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4, 100})
    void registersAndStoresWithSoManyValues(int values) {
        compare(
                Checkers.LINEARIZABLE,
                random -> {
                    Map<Object, Object> store = new HashMap<>();
                    List<Object> named = new ArrayList<>();
                    named.add(null);
                    int keys = random.nextInt(4) == 0 ? 2 : 1;
                    return Histories.served(
                            Checkers.LINEARIZABLE,
                            random,
                            3 + random.nextInt(7),
                            1 + random.nextInt(4),
                            0.15 * random.nextInt(4),
                            Long.MAX_VALUE,
                            id -> {
                                String op =
                                        List.of(Call.READ, Call.WRITE, Call.CAS).get(random.nextInt(3));
                                Object expected = op.equals(Call.CAS) ? any(named, random) : null;
                                Long value = op.equals(Call.READ) ? null : (Long) (long) random.nextInt(values);
                                named.add(value);
                                return new Call(op, random.nextInt(keys), value, expected);
                            },
                            call -> {
                                Object found = random.nextInt(3) == 0 ? any(named, random) : store.get(call.key());
                                boolean sets = call.is(Call.WRITE)
                                        || (call.is(Call.CAS) && Objects.equals(found, call.expected()));
                                if (sets) {
                                    store.put(call.key(), call.value());
                                }
                                return call.is(Call.READ) ? found : (Object) sets;
                            });
                },
                history -> hasOrder(history, operation -> true, new HashMap<>()));
    }

    private static Object any(List<Object> values, Random random) {
        return values.get(random.nextInt(values.size()));
    }

    /** Tries every order of all keys together. An operation that is not binding may be left out, and its result is ignored. */
    private static boolean hasOrder(List<Operation> rest, Predicate<Operation> isBinding, Map<Object, Object> store) {
        Predicate<Operation> isRequired = isBinding.and(Operation::isOk);
        if (rest.stream().noneMatch(isRequired)) {
            return true;
        }
        for (Operation next : rest) {
            Call call = next.call();
            if (next.outcome() == Outcome.FAILED
                    || rest.stream().anyMatch(other -> isRequired.test(other) && other.precedes(next))) {
                continue;
            }
            Object found = store.get(call.key());
            boolean sets = call.is(Call.WRITE) || (call.is(Call.CAS) && Objects.equals(found, call.expected()));
            if (next.isOk() ? !Objects.equals(next.result(), call.is(Call.READ) ? found : (Object) sets) : !sets) {
                continue;
            }
            Map<Object, Object> after = new HashMap<>(store);
            after.put(call.key(), sets ? call.value() : found);
            if (hasOrder(
                    rest.stream()
                            .filter(other -> !other.equals(next) && !other.precedes(next))
                            .toList(),
                    isBinding,
                    after)) {
                return true;
            }
        }
        return false;
    }

    @ParameterizedTest
    @ValueSource(strings = {Call.ADD, Call.BROADCAST})
    void setsAndBroadcasts(String op) {
        Checker checker = op.equals(Call.ADD) ? Checkers.SET : Checkers.BROADCAST;
        compare(
                checker,
                random -> {
                    List<Object> set = new ArrayList<>();
                    return Histories.served(
                            checker,
                            random,
                            8,
                            1 + random.nextInt(3),
                            0.1,
                            4,
                            id -> random.nextInt(9) < id ? Call.of(Call.READ) : Call.of(op, random.nextInt(5)),
                            call -> {
                                if (!call.is(Call.READ)) {
                                    return !set.contains(call.value()) && set.add(call.value());
                                }
                                List<Object> read = new ArrayList<>(set);
                                read.removeIf(element -> random.nextInt(12) == 0);
                                if (random.nextInt(12) == 0) {
                                    read.add((long) random.nextInt(5));
                                }
                                return read;
                            });
                },
                history -> reads(history).stream().allMatch(read -> {
                    List<?> elements = (List<?>) read.result();
                    boolean isComplete = history.stream()
                            .filter(before -> before.precedes(read))
                            .allMatch(before -> before.call().is(Call.READ)
                                    ? elements.containsAll((List<?>) before.result())
                                    : elements.contains(before.call().value()));
                    return someAdditions(history, read, false).stream()
                                    .anyMatch(added -> new HashSet<>(added).equals(new HashSet<>(elements)))
                            && (isComplete || !read.isFinal())
                            && (op.equals(Call.ADD) || new HashSet<>(elements).size() == elements.size());
                }));
    }

    @Test
    void counters() {
        compare(
                Checkers.COUNTER,
                random -> {
                    long[] sum = {0};
                    return Histories.served(
                            Checkers.COUNTER,
                            random,
                            9,
                            1 + random.nextInt(3),
                            0.2,
                            5,
                            id -> random.nextInt(12) < id
                                    ? Call.of(Call.READ)
                                    : Call.of(Call.ADD, random.nextInt(9) - 3),
                            call -> call.is(Call.READ)
                                    ? sum[0] + (random.nextInt(5) == 0 ? random.nextInt(7) - 3 : 0)
                                    : (sum[0] += (Long) call.value()));
                },
                history -> reads(history).stream().allMatch(read -> {
                    long value = (Long) read.result();
                    List<Long> sums = someAdditions(history, read, read.isFinal()).stream()
                            .map(added ->
                                    added.stream().mapToLong(Long::longValue).sum())
                            .toList();
                    return read.isFinal()
                            ? sums.contains(value)
                                    && reads(history).stream()
                                            .allMatch(other -> !isLate(read, history)
                                                    || !isLate(other, history)
                                                    || other.result().equals(value))
                            : sums.stream().anyMatch(sum -> sum <= value)
                                    && sums.stream().anyMatch(sum -> sum >= value);
                }));
    }

    private static boolean isLate(Operation read, List<Operation> history) {
        return read.isFinal()
                && history.stream()
                        .filter(each -> each.call().is(Call.ADD) && each.outcome() != Outcome.FAILED)
                        .allMatch(addition ->
                                addition.ended().order() < read.called().order());
    }

    private static List<Operation> reads(List<Operation> history) {
        return history.stream()
                .filter(each -> each.isOk() && each.call().is(Call.READ))
                .toList();
    }

    /** The values of every subset of the additions that a read could have seen. */
    private static List<List<Long>> someAdditions(List<Operation> history, Operation read, boolean withAcknowledged) {
        List<Operation> all =
                history.stream().filter(each -> !each.call().is(Call.READ)).toList();
        return IntStream.range(0, 1 << all.size())
                .mapToObj(mask -> IntStream.range(0, all.size())
                        .filter(i -> (mask >> i & 1) == 1)
                        .mapToObj(all::get)
                        .toList())
                .filter(some -> some.stream()
                        .allMatch(each -> each.outcome() != Outcome.FAILED
                                && each.called().order() < read.ended().order()))
                .filter(some ->
                        !withAcknowledged || all.stream().allMatch(each -> some.contains(each) || !each.precedes(read)))
                .map(some ->
                        some.stream().map(each -> (Long) each.call().value()).toList())
                .toList();
    }

    @Test
    void uniqueIds() {
        compare(
                Checkers.UNIQUE_IDS,
                random -> Histories.served(
                        Checkers.UNIQUE_IDS,
                        random,
                        6,
                        3,
                        0.1,
                        Long.MAX_VALUE,
                        id -> Call.of(Call.GENERATE),
                        call -> List.of("n", random.nextInt(15))),
                history -> history.stream().noneMatch(one -> history.stream()
                        .anyMatch(other -> !one.equals(other)
                                && one.isOk()
                                && other.isOk()
                                && one.result().equals(other.result()))));
    }
}
