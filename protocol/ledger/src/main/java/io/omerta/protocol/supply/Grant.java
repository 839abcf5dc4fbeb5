package io.omerta.protocol.supply;

import io.omerta.protocol.money.MoneyTerms;

/**
 * Each admitted member gets the same amount once, in daily portions. The rule reads no balances, so neither hoarding nor spending
 * changes what is issued. It has no state: the caller knows who is admitted and what each has received.
 *
 * @param micros what one member gets in all
 */
public record Grant(long micros) {
    public static final Grant DEFAULT = new Grant(160_000_000);

    /** The default of protocol v3, whose admissions create it at once: as many hours at a node's default price. */
    public static final int V3_CREDITS = 320;

    /** What a newcomer trusts an anchor with, whatever the grant. */
    public static final long PORTION_MICROS = 20_000_000;

    /** @throws IllegalArgumentException if the amount is not positive, or does not fit into a lock */
    public Grant {
        if (micros < 1 || micros > MoneyTerms.AMOUNT_MAX) {
            throw new IllegalArgumentException(
                    "a grant must be 1 to " + MoneyTerms.AMOUNT_MAX + " micro-credits, but is " + micros);
        }
    }

    /** @param receivedMicros the member's portions, also those on the way, and what it had as a founder */
    public long owedMicros(long receivedMicros) {
        return Math.max(0, micros - receivedMicros);
    }

    /**
     * What to pay a connected member now, or 0. A missed day delays the grant and does not reduce it.
     *
     * @param paidSeconds when its last portion was sent, or {@link Admitted#NEVER}
     * @param reserveMicros what the reserve can pay after charges; nothing is due if that is less than the portion
     */
    public long dueMicros(long receivedMicros, long paidSeconds, long reserveMicros, long nowSeconds) {
        long portion = Math.min(PORTION_MICROS, owedMicros(receivedMicros));
        return portion <= reserveMicros && SupplyPolicy.day(paidSeconds) < SupplyPolicy.day(nowSeconds) ? portion : 0;
    }
}
