package io.omerta.protocol.rental;

import io.omerta.protocol.rules.ProtocolRule;

/** What a consumer pays at most if its owner sets no limit. Any member can ask for all that it has, and wait until the others are taken. */
public final class PriceLimit {

    private PriceLimit() {}

    /** The price that counts as the cheapest. That of a sole provider does not, or it would set its own limit. */
    public static long cheapestMicros(long lowestMicros, long providers) {
        return providers > 1 ? lowestMicros : 0;
    }

    /**
     * For an hour: a multiple of the cheapest suitable offer, taken or not, or of the usual price. The latter rises with the consumer's own factor. Otherwise a single cheap offer, which anybody can
     * make, would put all honest ones over the limit after a flood of money.
     */
    public static long micros(long cheapestMicros, BalancePrice own) {
        long usual = own.rules().get(ProtocolRule.USUAL_PRICE);
        long basis = Math.max(cheapestMicros, Math.max(usual, own.micros(usual)));
        long permille = own.rules().get(ProtocolRule.PRICE_LIMIT);
        return basis / 1_000 * permille + basis % 1_000 * permille / 1_000;
    }
}
