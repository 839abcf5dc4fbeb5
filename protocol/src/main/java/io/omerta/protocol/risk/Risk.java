package io.omerta.protocol.risk;

import io.omerta.protocol.rules.ProtocolRule;

/**
 * What speaks against a provider, as one consumer sees it.
 *
 * @param failuresPermille its failures with this consumer that completed sessions have not made up for
 * @param isRepeated whether its last two sessions with this consumer have failed, which is rarely an accident
 * @param complaintsPermille the weight of other members' complaints
 */
public record Risk(int failuresPermille, boolean isRepeated, int complaintsPermille, Caution caution) {
    public static final Risk NONE = new Risk(0, false, 0, Caution.NONE);

    /**
     * The weight that moves a provider down by one level. It exceeds the standard {@link ProtocolRule#ACCUSER_WEIGHT}, so liars can move down fewer
     * providers than they are. A higher one would let each failing provider spoil more jobs.
     */
    public static final int LEVEL_PERMILLE = 3_000;

    /** Whether the consumer's {@link RiskBudget} lets it simply take the cheapest. */
    public enum Caution {
        /** It does. */
        NONE,
        /** It is spent, and this provider has served the consumer. */
        PROVEN,
        /** It is spent, and this provider has yet to serve. */
        UNPROVEN
    }

    /** A failure that the consumer has seen itself weighs a whole level. */
    public long weightPermille() {
        return (long) failuresPermille * LEVEL_PERMILLE / RiskBudget.FAILURE_PERMILLE + complaintsPermille;
    }

    /** Providers of a lower level are asked first. */
    public long level() {
        return weightPermille() / LEVEL_PERMILLE;
    }

    /** A price that is higher by itself for each level of weight. A free lease counts as the least price, so that it can be outbid too. */
    public long surchargedMicros(long micros) {
        long surcharge =
                Math.min(Math.max(1, micros), Long.MAX_VALUE / (weightPermille() + LEVEL_PERMILLE)) * weightPermille();
        return micros + Math.min(Long.MAX_VALUE - micros, (surcharge + LEVEL_PERMILLE - 1) / LEVEL_PERMILLE);
    }

    /**
     * Whether a low enough price may still win in a small market. Such a market cannot spare a member: one that never sells can no
     * longer buy.
     */
    public boolean isTolerable() {
        return !isRepeated && (caution == Caution.NONE || level() < 2);
    }
}
