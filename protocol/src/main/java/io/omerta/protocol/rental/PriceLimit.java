package io.omerta.protocol.rental;

/** What a consumer pays at most if its owner sets no limit. Any member can ask for all that it has, and wait until the others are taken. */
public final class PriceLimit {
    private static final int DEARER_MAX = 10;
    private static final long USUAL_MICROS = 2_000_000;

    private PriceLimit() {}

    /** The price that counts as the cheapest. That of a sole provider does not, or it would set its own limit. */
    public static long cheapestMicros(long lowestMicros, long providers) {
        return providers > 1 ? lowestMicros : 0;
    }

    /** For an hour: ten times the cheapest suitable offer, taken or not, and at least 20 cr. */
    public static long micros(long cheapestMicros) {
        return DEARER_MAX * Math.max(cheapestMicros, USUAL_MICROS);
    }

    /**
     * Where prices follow balances, the 20 cr rise with the consumer's own factor. Otherwise a single cheap offer, which anybody can
     * make, would put all honest ones over the limit after a flood of money.
     */
    public static long micros(long cheapestMicros, BalancePrice own) {
        return micros(Math.max(cheapestMicros, own.micros(USUAL_MICROS)));
    }
}
