package io.omerta.protocol.money;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.wire.PeerId;
import java.util.List;

/** What a peer may lose to strangers within a {@link ProtocolRule#RISK_PERIOD}, all together. Beyond that it waits, or asks to be paid ahead. */
public final class Allowance {

    private Allowance() {}

    /**
     * Of a provider: a share of the time in which it could have served, at its price, but at least {@link ProtocolRule#ALLOWANCE_MIN}.
     *
     * @param awakeSpans its times online, as pairs of first and last seconds
     */
    public static long ofServingMicros(RuleSet rules, List<long[]> awakeSpans, long rateMicros, long nowSeconds) {
        long periodSeconds = rules.seconds(ProtocolRule.RISK_PERIOD);
        long awake = 0;
        for (long[] span : awakeSpans) {
            awake += Math.max(0, Math.min(span[1], nowSeconds) - Math.max(span[0], nowSeconds - periodSeconds));
        }
        return Price.ofSeconds(
                Math.max(rules.seconds(ProtocolRule.ALLOWANCE_MIN), rules.shareOf(ProtocolRule.ALLOWANCE_SHARE, awake)),
                rateMicros,
                MoneyTerms.AMOUNT_MAX);
    }

    /** Of a consumer: a share of what it has spent, but at least the price of {@link ProtocolRule#ADVANCE_MIN}. */
    public static long ofPayingMicros(RuleSet rules, long spentMicros, long rateMicros) {
        return Math.max(
                rules.shareOf(ProtocolRule.ALLOWANCE_SHARE, spentMicros),
                Price.ofSeconds(rules.seconds(ProtocolRule.ADVANCE_MIN), rateMicros, MoneyTerms.AMOUNT_MAX));
    }

    /** How much time a provider asks a consumer to pay ahead: none if trust or the allowance covers the longest unpaid time. */
    public static long aheadSeconds(Belief provider, PeerId consumer, long rateMicros, long nowSeconds) {
        long mostSeconds = provider.terms().rules().seconds(ProtocolRule.AHEAD_MAX);
        long price = Price.ofSeconds(mostSeconds, rateMicros, MoneyTerms.AMOUNT_MAX);
        boolean isCovered =
                provider.spareMicros(consumer, nowSeconds) >= price || provider.leftMicros(nowSeconds) >= price;
        return isCovered ? 0 : mostSeconds;
    }

    /**
     * Whether trust and the allowance let a consumer pay a provider so much time ahead.
     *
     * @param spentMicros by the consumer in the last risk period
     */
    public static boolean paysAhead(
            Belief consumer, long spentMicros, PeerId provider, long rateMicros, long aheadSeconds, long nowSeconds) {
        return aheadSeconds <= consumer.terms().rules().seconds(ProtocolRule.AHEAD_MAX)
                && spareToPayMicros(consumer, spentMicros, provider, rateMicros, nowSeconds)
                        >= Price.ofSeconds(Math.max(0, aheadSeconds), rateMicros, MoneyTerms.AMOUNT_MAX);
    }

    /** What a consumer may still put at risk with a provider: the rest of its trust in it, and of its allowance. */
    public static long spareToPayMicros(
            Belief consumer, long spentMicros, PeerId provider, long rateMicros, long nowSeconds) {
        return Amounts.plus(
                consumer.leftToPayMicros(ofPayingMicros(consumer.terms().rules(), spentMicros, rateMicros), nowSeconds),
                consumer.spareMicros(provider, nowSeconds));
    }
}
