package io.omerta.protocol.risk;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.wire.PeerId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A consumer's own experience with providers, and how many more failures it will risk for a low price. A provider that fails on purpose
 * can always be the cheapest, so taking the cheapest has to be paid for by sessions that went well. Not thread-safe.
 */
public final class RiskBudget {
    /** What a failure takes from the budget, and adds to its provider's failures. */
    public static final int FAILURE_PERMILLE = 1_000;

    static final int FAILURES_MAX = 4;

    /** More than a member list holds. Identities are free, so the least recent are forgotten. */
    static final int PROVIDERS_MAX = 4_096;

    /**
     * With one provider.
     *
     * @param failuresPermille those that completed sessions have not made up for
     * @param failuresInARow since its last completed session
     * @param failedAtSeconds time of its last failure
     * @param isProven whether its last session was completed, and no provider has failed after a completed one since
     */
    public record Experience(int failuresPermille, int failuresInARow, long failedAtSeconds, boolean isProven) {
        private static final Experience NONE = new Experience(0, 0, 0, false);

        public Experience {
            if (failuresPermille < 0
                    || failuresPermille > FAILURES_MAX * FAILURE_PERMILLE
                    || failuresInARow < 0
                    || failuresInARow > FAILURES_MAX
                    || failedAtSeconds < 0) {
                throw new IllegalArgumentException(
                        "a provider has 0 to " + FAILURES_MAX + " failures, at a time that is not negative");
            }
        }

        /** Failures expire as complaints do, and later if the provider has failed again since. A clock that has been set back cannot prolong them much. */
        private int failuresPermille(RuleSet rules, long nowSeconds) {
            return Math.abs(nowSeconds - failedAtSeconds)
                            < Math.max(1, failuresInARow - 1) * rules.seconds(ProtocolRule.COMPLAINT_LIFE)
                    ? failuresPermille
                    : 0;
        }
    }

    /** The least recent first. */
    private final Map<PeerId, Experience> providers = new LinkedHashMap<>();

    private final RuleSet rules;
    private final int fullPermille;
    private int leftPermille;

    /** A full one. */
    public RiskBudget(RuleSet rules) {
        this(rules, Integer.MAX_VALUE, Collections.emptyMap());
    }

    /** Continues from stored values of {@link #leftPermille} and {@link #providers}. */
    public RiskBudget(RuleSet rules, int leftPermille, Map<PeerId, Experience> providers) {
        this.rules = rules;
        this.fullPermille = (int) rules.get(ProtocolRule.RISK_BUDGET);
        this.leftPermille = Math.max(0, Math.min(fullPermille, leftPermille));
        providers.forEach(this::put);
    }

    /**
     * A session has broken off without notice.
     *
     * @return whether the consumer should complain; false if this is an outage that it has counted already
     */
    public boolean failed(PeerId provider, long nowSeconds) {
        Experience before = of(provider);
        int failures = before.failuresPermille(rules, nowSeconds);
        if (before.failuresInARow > 0
                && Math.abs(nowSeconds - before.failedAtSeconds) < rules.seconds(ProtocolRule.OUTAGE_SPAN)) {
            return false;
        }
        if (before.failuresInARow == 0 && providers.containsKey(provider)) {
            // Its accomplices have probably served for the same reason, and each would cost a job of its own.
            providers.replaceAll((each, old) ->
                    old.isProven ? new Experience(old.failuresPermille, 0, old.failedAtSeconds, false) : old);
        }
        leftPermille = Math.max(0, leftPermille - FAILURE_PERMILLE);
        put(
                provider,
                new Experience(
                        Math.min(FAILURES_MAX * FAILURE_PERMILLE, failures + FAILURE_PERMILLE),
                        Math.min(FAILURES_MAX, before.failuresInARow + 1),
                        nowSeconds,
                        false));
        return true;
    }

    /**
     * A session has ended in order.
     *
     * @return whether the provider has made up for all its failures, so that the consumer should withdraw any complaint
     */
    public boolean completed(PeerId provider, long nowSeconds) {
        Experience before = of(provider);
        int failures =
                Math.max(0, before.failuresPermille(rules, nowSeconds) - (int) rules.get(ProtocolRule.RISK_AMENDS));
        leftPermille = Math.min(fullPermille, leftPermille + (int) rules.get(ProtocolRule.RISK_REFUND));
        put(provider, new Experience(failures, 0, before.failedAtSeconds, true));
        return failures == 0;
    }

    /** Whether a member has failures that still count. Its complaints are then not believed. */
    public boolean hasFailed(PeerId member, long nowSeconds) {
        return of(member).failuresPermille(rules, nowSeconds) > 0;
    }

    /** Whether it cannot pay for another failure. */
    public boolean isSpent() {
        return leftPermille < FAILURE_PERMILLE;
    }

    /** @param complaintsPermille from {@link Complaints#weightsPermille} */
    public Risk risk(PeerId provider, int complaintsPermille, long nowSeconds) {
        Experience known = of(provider);
        int failures = known.failuresPermille(rules, nowSeconds);
        return new Risk(
                failures,
                failures > 0 && known.failuresInARow > 1,
                complaintsPermille,
                !isSpent() ? Risk.Caution.NONE : known.isProven ? Risk.Caution.PROVEN : Risk.Caution.UNPROVEN);
    }

    public int leftPermille() {
        return leftPermille;
    }

    /** A view, the least recent first. */
    public Map<PeerId, Experience> providers() {
        return Collections.unmodifiableMap(providers);
    }

    private Experience of(PeerId provider) {
        return providers.getOrDefault(provider, Experience.NONE);
    }

    private void put(PeerId provider, Experience experience) {
        providers.remove(provider);
        providers.put(provider, experience);
        if (providers.size() > PROVIDERS_MAX) {
            providers.remove(providers.keySet().iterator().next());
        }
    }
}
