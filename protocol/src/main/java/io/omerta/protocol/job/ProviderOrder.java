package io.omerta.protocol.job;

import io.omerta.protocol.risk.Risk;
import java.util.List;

/**
 * In which order a consumer asks providers. Nobody is banned. In every order a provider goes to the very end while its record is
 * {@link ProviderRecord#isSuspect suspect}, so that asking again reaches another one, and acceleration puts no paid VM before a free one.
 */
public enum ProviderOrder {
    /** Accelerated VMs first, then the cheapest; then one that has not failed, is fast, is near. For networks without a grant. */
    CHEAPEST,

    /**
     * Admitted providers first. Within both groups, those whose last session broke off go last: the most recent ones, up to a quarter
     * of the group and at least one. Then accelerated VMs, then the cheapest. Ties are random. Once two admitted providers have broken
     * off and at least 16 make offers, a provider's {@link Ranking.Standing} counts before its price.
     */
    ADMITTED_FIRST,

    /**
     * For networks of protocol v3. Admitted providers first; within both groups by {@link Risk#level}, then accelerated VMs, then the
     * cheapest. Ties are random. Among at least 16 admitted offers, a consumer whose budget for risk is spent takes the cheapest
     * proven provider of a level, or else any. In a {@link Ranking#isSmallMarket small market}, a {@link Risk#isTolerable tolerable}
     * risk counts as a {@link Risk#surchargedMicros surcharge} instead of a level.
     */
    BY_RISK;

    /** What one consumer knows about an offer. Callers keep their own type of offer, so that nothing is copied. */
    public interface View<T> {
        long micros(T offer);

        /** Whether the provider is on the member list or named by the owner. Without a list, true for all. */
        boolean isAdmitted(T offer);

        ProviderRecord record(T offer);

        /** Read only for {@link #BY_RISK}. The caution is {@link Risk.Caution#NONE} for all offers or for none. */
        default Risk risk(T offer) {
            return Risk.NONE;
        }

        default boolean isAccelerated(T offer) {
            return false;
        }

        /** In any unit. */
        default double roundTrip(T offer) {
            return 0;
        }
    }

    /** Free before paid, since nobody can check a claim of acceleration; then accelerated before emulated; then the cheapest. */
    static int compareValue(long micros, boolean isAccelerated, long otherMicros, boolean isOtherAccelerated) {
        if ((micros == 0) == (otherMicros == 0) && isAccelerated != isOtherAccelerated) {
            return isAccelerated ? -1 : 1;
        }
        return Long.compare(micros, otherMicros);
    }

    /**
     * Ranks the offers of one moment.
     *
     * @param offers those that suit and are affordable, with fast random access; not copied, and not to be changed during use
     * @param failedMembers admitted providers whose last session broke off. Those without an offer count too, or attackers would
     *     hide from the consumers that they have failed. Read only for {@link #ADMITTED_FIRST}
     */
    public <T> Ranking<T> rank(List<T> offers, View<? super T> view, long nowMillis, long failedMembers) {
        return new Ranking<>(this, offers, view, nowMillis, failedMembers);
    }
}
