package io.omerta.protocol.money;

import io.omerta.protocol.wire.PeerId;
import java.util.List;

/** What a peer may lose to strangers within 30 days, all together. Beyond that it waits, or asks to be paid ahead. */
public final class Allowance {
    /** The longest time that may be paid ahead. */
    public static final long AHEAD_MAX_SECONDS = 60;

    /** Of what a peer serves, or spends, strangers may take one part. */
    private static final int PARTS = 100;

    private static final long PERIOD_SECONDS = Belief.RISK_SECONDS;

    /** For whom nobody has dealt with yet there must be a beginning. */
    private static final long LEAST_PAID_SECONDS = 600;

    private Allowance() {}

    /**
     * Of a provider: a hundredth of the time in which it could have served, at its price, but at least an hour.
     *
     * @param awakeSpans its times online, as pairs of first and last seconds
     */
    public static long ofServingMicros(List<long[]> awakeSpans, long rateMicros, long nowSeconds) {
        long awake = 0;
        for (long[] span : awakeSpans) {
            awake += Math.max(0, Math.min(span[1], nowSeconds) - Math.max(span[0], nowSeconds - PERIOD_SECONDS));
        }
        return Price.ofSeconds(Math.max(MoneyTerms.HOUR, awake / PARTS), rateMicros, MoneyTerms.AMOUNT_MAX);
    }

    /** Of a consumer: a hundredth of what it has spent, but at least the price of ten minutes. */
    public static long ofPayingMicros(long spentMicros, long rateMicros) {
        return Math.max(spentMicros / PARTS, Price.ofSeconds(LEAST_PAID_SECONDS, rateMicros, MoneyTerms.AMOUNT_MAX));
    }

    /** How much time a provider asks a consumer to pay ahead: none if trust or the allowance covers an unpaid minute. */
    public static long aheadSeconds(Belief provider, PeerId consumer, long rateMicros, long nowSeconds) {
        long price = Price.ofSeconds(AHEAD_MAX_SECONDS, rateMicros, MoneyTerms.AMOUNT_MAX);
        boolean isCovered =
                provider.spareMicros(consumer, nowSeconds) >= price || provider.leftMicros(nowSeconds) >= price;
        return isCovered ? 0 : AHEAD_MAX_SECONDS;
    }

    /**
     * Whether trust and the allowance let a consumer pay a provider so much time ahead.
     *
     * @param spentMicros by the consumer in the last 30 days
     */
    public static boolean paysAhead(
            Belief consumer, long spentMicros, PeerId provider, long rateMicros, long aheadSeconds, long nowSeconds) {
        return aheadSeconds <= AHEAD_MAX_SECONDS
                && spareToPayMicros(consumer, spentMicros, provider, rateMicros, nowSeconds)
                        >= Price.ofSeconds(Math.max(0, aheadSeconds), rateMicros, MoneyTerms.AMOUNT_MAX);
    }

    /** What a consumer may still put at risk with a provider: the rest of its trust in it, and of its allowance. */
    public static long spareToPayMicros(
            Belief consumer, long spentMicros, PeerId provider, long rateMicros, long nowSeconds) {
        return Amounts.plus(
                consumer.leftToPayMicros(ofPayingMicros(spentMicros, rateMicros), nowSeconds),
                consumer.spareMicros(provider, nowSeconds));
    }
}
