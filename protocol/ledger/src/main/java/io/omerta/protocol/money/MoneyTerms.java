package io.omerta.protocol.money;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * The rules by which a node treats money, and the limits and units of all money.
 *
 * @param rules of which all members share the {@linkplain ProtocolRule#isAgreed agreed} ones
 * @param defences all but in experiments
 */
public record MoneyTerms(RuleSet rules, Set<MoneyRule> defences) {
    public static final int HOUR = 3_600;
    public static final int DAY = 24 * HOUR;

    /** The greatest amount and rate of a lock, so that all products fit into 64 bits. */
    public static final long AMOUNT_MAX = 2_000_000_000_000_000L;

    public static final long RATE_MAX = 10_000_000_000_000L;

    /** The latest time that a statement may name, in seconds: some ten thousand years from now. */
    public static final long TIME_MAX = 1L << 38;

    public MoneyTerms {
        defences = Collections.unmodifiableSet(
                defences.isEmpty() ? EnumSet.noneOf(MoneyRule.class) : EnumSet.copyOf(defences));
    }

    /** With all defences. */
    public static MoneyTerms of(RuleSet rules) {
        return new MoneyTerms(rules, MoneyRule.ALL);
    }

    /**
     * With all defences, and the standard of all other rules.
     *
     * @throws IllegalArgumentException if the grace period is out of range
     */
    public static MoneyTerms ofGrace(long seconds) {
        return of(RuleSet.STANDARD.with(ProtocolRule.GRACE, 1_000 * seconds));
    }

    /** The {@link MoneyLock#graceSeconds grace period} of a lock, in whole days. */
    public long graceSeconds() {
        return rules.seconds(ProtocolRule.GRACE);
    }

    public MoneyTerms with(Set<MoneyRule> otherDefences) {
        return new MoneyTerms(rules, otherDefences);
    }

    public MoneyTerms with(RuleSet otherRules) {
        return new MoneyTerms(otherRules, defences);
    }

    /** Whether a defence is in force. */
    public boolean has(MoneyRule defence) {
        return defences.contains(defence);
    }
}
