package io.omerta.sim.history;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Judges a counter whose replicas may lag until the last phase. */
final class Counter {
    private final List<Operation> additions = new ArrayList<>();
    private final Steps steps;

    /** A final read that began when every addition had been acknowledged or given up. */
    private @Nullable Operation settled;

    private Counter(Steps steps) {
        this.steps = steps;
    }

    static Judgement judge(List<Operation> history, long steps) {
        Counter counter = new Counter(new Steps(steps, history.size()));
        for (Operation operation : history) {
            boolean isRead = operation.call().is(Call.READ);
            if (isRead
                    ? operation.isOk() && !isWhole(operation.result())
                    : !isWhole(operation.call().value())) {
                return Judgement.violated("a counter has only whole numbers", operation);
            }
            if (!isRead && operation.outcome() != Operation.Outcome.FAILED) {
                counter.additions.add(operation);
            }
        }
        return counter.judge(History.results(history).stream()
                .filter(operation -> operation.call().is(Call.READ))
                .toList());
    }

    private Judgement judge(List<Operation> reads) {
        BigInteger least = BigInteger.ZERO;
        BigInteger most = BigInteger.ZERO;
        int next = 0;
        boolean hasFinal = false;
        for (Operation read : reads) {
            for (; next < additions.size() && additions.get(next).mayAffect(read); next++) {
                least = least.add(delta(additions.get(next)).min(BigInteger.ZERO));
                most = most.add(delta(additions.get(next)).max(BigInteger.ZERO));
            }
            BigInteger value = whole(read.result());
            if (value.compareTo(least) < 0 || value.compareTo(most) > 0) {
                return Judgement.violated(
                        "a read returned " + value + ", but the additions until then allow only " + least + " to "
                                + most,
                        read);
            }
            if (read.isFinal() && !steps.areSpent()) {
                Judgement judgement = finalRead(read);
                if (judgement.kind() == Judgement.Kind.VIOLATED) {
                    return judgement;
                }
                hasFinal = true;
            }
        }
        if (steps.areSpent()) {
            return Judgement.outOfSteps();
        }
        if (!hasFinal) {
            return Judgement.idle("no final read succeeded");
        }
        return additions.stream().anyMatch(each -> each.isOk() && !each.isProbe())
                ? Judgement.HOLDS
                : Judgement.idle("no addition succeeded");
    }

    private Judgement finalRead(Operation read) {
        steps.take(additions.size() / 8);
        BigInteger certain = BigInteger.ZERO;
        List<BigInteger> open = new ArrayList<>();
        for (Operation addition : additions) {
            if (addition.precedes(read)) {
                certain = certain.add(delta(addition));
            } else if (addition.mayAffect(read)) {
                open.add(delta(addition));
            }
        }
        BigInteger value = whole(read.result());
        if (!isSumOfSome(open, value.subtract(certain)) && !steps.areSpent()) {
            return Judgement.violated(
                    "a final read returned " + value + ", but the acknowledged additions sum to " + certain
                            + (open.isEmpty()
                                    ? ""
                                    : ", and no choice among the " + open.size()
                                            + " of unknown outcome makes up the difference"),
                    read);
        }
        if (additions.stream()
                .allMatch(addition -> addition.ended().order() < read.called().order())) {
            if (settled != null && !value.equals(whole(settled.result()))) {
                return Judgement.violated("two final reads differ", settled, read);
            }
            settled = read;
        }
        return Judgement.HOLDS;
    }

    /** Subset sum. Only those sums are kept from which the remaining terms can still reach the target. */
    private boolean isSumOfSome(List<BigInteger> terms, BigInteger target) {
        BigInteger least = terms.stream().map(BigInteger.ZERO::min).reduce(BigInteger.ZERO, BigInteger::add);
        BigInteger most = terms.stream().map(BigInteger.ZERO::max).reduce(BigInteger.ZERO, BigInteger::add);
        Set<BigInteger> missing = new LinkedHashSet<>(List.of(target));
        for (BigInteger term : terms) {
            if (missing.contains(BigInteger.ZERO) || !steps.take(missing.size())) {
                break;
            }
            least = least.subtract(term.min(BigInteger.ZERO));
            most = most.subtract(term.max(BigInteger.ZERO));
            Set<BigInteger> next = new LinkedHashSet<>();
            for (BigInteger rest : missing) {
                for (BigInteger each : List.of(rest, rest.subtract(term))) {
                    if (each.compareTo(least) >= 0 && each.compareTo(most) <= 0) {
                        next.add(each);
                    }
                }
            }
            missing = next;
        }
        return missing.contains(BigInteger.ZERO);
    }

    private static boolean isWhole(@Nullable Object value) {
        return value instanceof Long || value instanceof BigInteger;
    }

    private static BigInteger delta(Operation addition) {
        return whole(addition.call().value());
    }

    private static BigInteger whole(@Nullable Object value) {
        return value instanceof Long small ? BigInteger.valueOf(small) : (BigInteger) Objects.requireNonNull(value);
    }
}
