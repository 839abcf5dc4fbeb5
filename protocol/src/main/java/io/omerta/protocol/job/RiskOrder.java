package io.omerta.protocol.job;

import io.omerta.protocol.job.Ranking.Standing;
import io.omerta.protocol.job.Ranking.Tier;
import io.omerta.protocol.risk.Risk;
import java.util.List;
import java.util.function.IntUnaryOperator;

/** The places of one moment's offers in {@link ProviderOrder#BY_RISK}. */
final class RiskOrder<T> {
    /** @param micros the price, with any surcharge; 0 where prices are not compared */
    record Place(Tier tier, long level, Standing standing, long micros, boolean isAccelerated)
            implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            if (tier != other.tier) {
                return tier.compareTo(other.tier);
            } else if (level != other.level) {
                return Long.compare(level, other.level);
            } else if (standing != other.standing) {
                return standing.compareTo(other.standing);
            }
            return ProviderOrder.compareValue(micros, isAccelerated, other.micros, other.isAccelerated);
        }
    }

    private final List<T> offers;
    private final ProviderOrder.View<? super T> view;
    private final long nowMillis;
    private final boolean isSmallMarket;
    private final boolean allowsCaution;

    RiskOrder(
            List<T> offers,
            ProviderOrder.View<? super T> view,
            long nowMillis,
            boolean isSmallMarket,
            boolean allowsCaution) {
        this.offers = offers;
        this.view = view;
        this.nowMillis = nowMillis;
        this.isSmallMarket = isSmallMarket;
        this.allowsCaution = allowsCaution;
    }

    Place place(T offer) {
        ProviderRecord record = view.record(offer);
        Risk risk = view.risk(offer);
        boolean isAdmitted = view.isAdmitted(offer);
        boolean isPriced = isSmallMarket && risk.isTolerable();
        long level = isPriced ? 0 : risk.level();
        Tier tier;
        if (record.isSuspect(nowMillis)) {
            tier = record.isOnProbation() ? Tier.ON_PROBATION : Tier.JUST_FAILED;
        } else if (isAdmitted) {
            tier = level > 0 ? Tier.BROKE_OFF : Tier.PREFERRED;
        } else {
            tier = level > 0 ? Tier.NOT_ADMITTED_BROKE_OFF : Tier.NOT_ADMITTED;
        }
        if (allowsCaution && risk.caution() == Risk.Caution.UNPROVEN) {
            return new Place(tier, level, Standing.UNPROVEN, 0, false);
        }
        return new Place(
                tier,
                level,
                allowsCaution && risk.caution() == Risk.Caution.PROVEN ? Standing.PROVEN : Standing.ORDINARY,
                isPriced ? risk.surchargedMicros(view.micros(offer)) : view.micros(offer),
                view.isAccelerated(offer));
    }

    /**
     * Whether an offer comes after a place whatever its risk is, which then need not be read. A surcharge only raises a price. A consumer
     * is cautious with all offers or with none, so no standing beats any but the unproven one.
     */
    private boolean losesByPrice(T offer, Place place) {
        return place.tier == Tier.PREFERRED
                && place.standing != Standing.UNPROVEN
                && ProviderOrder.compareValue(
                                view.micros(offer), view.isAccelerated(offer), place.micros, place.isAccelerated)
                        > 0;
    }

    /** As {@link Ranking#first}. */
    int first(IntUnaryOperator random) {
        int first = -1;
        int ties = 0;
        Place best = null;
        for (int i = 0; i < offers.size(); i++) {
            if (best != null && losesByPrice(offers.get(i), best)) {
                continue;
            }
            Place place = place(offers.get(i));
            int order = best == null ? -1 : place.compareTo(best);
            if (order < 0) {
                first = i;
                ties = 1;
                best = place;
            } else if (order == 0 && random.applyAsInt(++ties) == 0) {
                first = i;
            }
        }
        return first;
    }
}
