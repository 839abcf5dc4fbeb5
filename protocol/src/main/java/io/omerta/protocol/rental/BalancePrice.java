package io.omerta.protocol.rental;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;

/**
 * A provider's price follows its money: one that has spent becomes the cheapest and earns it back, and a flood of money raises all
 * prices. The rule reads only the provider's own wallet.
 *
 * @param factor by which the owner's configured price is multiplied
 * @param rules by which it changes
 */
public record BalancePrice(double factor, RuleSet rules) {
    public static final BalancePrice START = new BalancePrice(1);

    /** A rate of 0 is a free lease, and a rate of 1 marks a gift. */
    public static final long MICROS_MIN = 2;

    private static final double MILLION = 1e6;

    /** @throws IllegalArgumentException if the factor is not positive and finite */
    public BalancePrice {
        if (!Double.isFinite(factor) || factor <= 0) {
            throw new IllegalArgumentException("a price factor must be above 0, but is " + factor);
        }
    }

    /** Under the standard rules. */
    public BalancePrice(double factor) {
        this(factor, RuleSet.STANDARD);
    }

    public BalancePrice under(RuleSet others) {
        return new BalancePrice(factor, others);
    }

    /** The lowest factor. */
    public double floor() {
        return rules.get(ProtocolRule.PRICE_FLOOR) / MILLION;
    }

    /**
     * To be called once on each day online.
     *
     * @param holdingMicros with locked and unconfirmed money, without a reserve and disputed income
     * @param grantMicros the holding at which the configured price applies; positive
     */
    public BalancePrice nextDay(long holdingMicros, long grantMicros) {
        double kept = (MILLION - rules.get(ProtocolRule.PRICE_FALL)) / MILLION;
        return new BalancePrice(
                Math.max((double) holdingMicros / grantMicros, Math.max(kept * factor, floor())), rules);
    }

    /** Today's price of an hour. What is free stays free, and nothing else becomes free. */
    public long micros(long configuredMicros) {
        return configuredMicros == 0
                ? 0
                : Math.max(MICROS_MIN, Math.min(MoneyTerms.RATE_MAX, Math.round(configuredMicros * factor)));
    }

    /** The price at which a rental goes on; see {@link ProtocolRule#RENEWAL_FACTOR}. */
    public static long renewalMicros(RuleSet rules, long lastMicros, long presentMicros) {
        return Math.max(lastMicros, presentMicros * 1_000 / rules.get(ProtocolRule.RENEWAL_FACTOR));
    }
}
