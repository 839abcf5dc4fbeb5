package io.omerta.protocol.rules;

import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** A value for each {@link ProtocolRule}. Immutable. Whoever takes values from a user also asks {@link Contradiction#in}. */
@API(status = API.Status.INTERNAL)
public final class RuleSet {
    private static final long MILLION = 1_000_000;

    /** What live nodes run unless their owners say otherwise. */
    public static final RuleSet STANDARD = new RuleSet(
            Stream.of(ProtocolRule.values()).mapToLong(ProtocolRule::standard).toArray());

    private final long[] values;

    private RuleSet(long[] values) {
        this.values = values;
    }

    /** In the smallest step of the rule's {@link RuleUnit}: milliseconds, micro-credits, millionths of a share, or thousandths. */
    public long get(ProtocolRule rule) {
        return values[rule.ordinal()];
    }

    /** A duration in whole seconds. */
    public long seconds(ProtocolRule duration) {
        return get(duration) / 1_000;
    }

    /** A share of an amount that is not negative, rounded down. */
    public long shareOf(ProtocolRule share, long whole) {
        return whole / MILLION * get(share) + whole % MILLION * get(share) / MILLION;
    }

    public String text(ProtocolRule rule) {
        return rule.text(get(rule));
    }

    /** @throws IllegalArgumentException if the value is outside the rule's limits */
    public RuleSet with(ProtocolRule rule, long value) {
        long[] others = values.clone();
        others[rule.ordinal()] = rule.checked(value);
        return new RuleSet(others);
    }

    public RuleSet with(RuleChanges changes) {
        long[] others = values.clone();
        changes.values().forEach((rule, value) -> others[rule.ordinal()] = value);
        return new RuleSet(others);
    }

    /** With the values that state machines run. A protocol file may have any, so limits do not apply. */
    public RuleSet withParameters(ToLongFunction<ProtocolRule> parameters) {
        return new RuleSet(Stream.of(ProtocolRule.values())
                .mapToLong(rule -> rule.isParameter() ? parameters.applyAsLong(rule) : get(rule))
                .toArray());
    }

    /** With those values of another set on which a network need not agree. */
    public RuleSet withLocal(RuleSet own) {
        return new RuleSet(Stream.of(ProtocolRule.values())
                .mapToLong(rule -> rule.isAgreed() ? get(rule) : own.get(rule))
                .toArray());
    }

    /** The rules that differ from {@link #STANDARD}. */
    public List<ProtocolRule> changed() {
        return Stream.of(ProtocolRule.values())
                .filter(rule -> get(rule) != rule.standard())
                .toList();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RuleSet that && Arrays.equals(values, that.values);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(values);
    }

    /** The {@link #changed} rules with their values. */
    @Override
    public String toString() {
        return changed().stream()
                .map(rule -> rule.key() + ": " + text(rule))
                .collect(Collectors.joining(", ", "{", "}"));
    }
}
