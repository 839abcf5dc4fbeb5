package io.omerta.node.rent.consumer;

import io.omerta.node.rent.Wish;
import io.omerta.node.rent.offer.Offer;
import io.omerta.node.swarm.Fleet;
import io.omerta.node.swarm.Preference;
import io.omerta.node.swarm.ProviderRecords;
import io.omerta.protocol.job.ProviderOrder;
import io.omerta.protocol.job.Ranking;
import io.omerta.protocol.job.VmOffer;
import io.omerta.protocol.risk.Risk;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An offer at its place in this node's order of providers.
 *
 * @param isOwn whether this node makes the offer to itself
 * @param reason for that place, for people
 * @param lockObstacle why this node can make no lock now, if the offer is skipped for that; else an empty text
 */
public record RankedOffer(Offer offer, boolean isAdmitted, boolean isOwn, String reason, String lockObstacle) {
    /**
     * The order in which a request asks. Offers that it cannot take come last, so that they change no rank. They are sorted by price,
     * so that the cheapest explains a lack of money.
     */
    public static List<RankedOffer> of(List<Offer> offers, Wish wish, ConsumerService tenant) {
        Wish bounded = Offer.bound(wish, offers, tenant.ownPrice());
        // Just after a start the answer can take seconds, so it is asked for only if it matters.
        String lockObstacle = offers.stream().anyMatch(offer -> needsLock(offer, bounded))
                ? tenant.payment().obstacle()
                : "";
        long payableMicros = largestPayableLock(offers, bounded, tenant);
        List<Offer> usable = new ArrayList<>();
        List<RankedOffer> skipped = new ArrayList<>();
        for (Offer offer : offers) {
            if (!lockObstacle.isEmpty() && needsLock(offer, bounded)) {
                skipped.add(skipped(offer, "this node cannot pay yet", lockObstacle, tenant));
            } else {
                obstacle(offer, bounded, payableMicros)
                        .ifPresentOrElse(why -> skipped.add(skipped(offer, why, "", tenant)), () -> usable.add(offer));
            }
        }
        skipped.sort(Comparator.comparingLong(each -> each.offer.microsFor(wish)));
        return Stream.concat(rank(usable, wish, tenant).stream(), skipped.stream())
                .toList();
    }

    private static boolean needsLock(Offer offer, Wish wish) {
        return offer.suits(wish) && offer.microsFor(wish) > 0;
    }

    /** By bisection, since each question to the wallet reads the whole ledger. */
    private static long largestPayableLock(List<Offer> offers, Wish wish, ConsumerService tenant) {
        long[] locks = offers.stream()
                .filter(offer -> offer.suits(wish))
                .mapToLong(offer -> RentingSteps.lockMicros(offer, wish))
                .filter(micros -> micros > 0)
                .sorted()
                .toArray();
        int low = 0;
        int high = locks.length;
        while (low < high) {
            int middle = (low + high) / 2;
            if (tenant.payment().shortfall(locks[middle]).isEmpty()) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low == 0 ? 0 : locks[low - 1];
    }

    private static Optional<String> obstacle(Offer offer, Wish wish, long payableMicros) {
        if (!offer.suits(wish)) {
            return Optional.of(offer.wouldSuit(wish) ? "all its VMs are taken" : "it " + offer.lacks(wish));
        }
        return RentingSteps.lockMicros(offer, wish) > payableMicros
                ? Optional.of("this node cannot pay for it")
                : Optional.empty();
    }

    private static RankedOffer skipped(Offer offer, String why, String lockObstacle, ConsumerService tenant) {
        Preference preference = tenant.providerRecords().preference();
        boolean isAdmitted = preference.isAdmitted().test(offer.provider());
        boolean isOwn = tenant.isOwn(offer);
        return new RankedOffer(
                offer,
                isAdmitted,
                isOwn,
                standing(preference.order(), isAdmitted, isOwn) + "skipped since " + why,
                lockObstacle);
    }

    /** Where the order leaves ties to the nearest provider, they keep the order of the list. */
    private static List<RankedOffer> rank(List<Offer> offers, Wish wish, ConsumerService tenant) {
        ProviderRecords records = tenant.providerRecords();
        Map<VmOffer, Offer> rated = new LinkedHashMap<>();
        List<VmOffer> known = records.offers(offers.stream()
                .map(offer ->
                        new Fleet.Place(offer.provider(), offer.free(), offer.microsFor(wish), offer.isAccelerated()))
                .toList());
        for (int i = 0; i < offers.size(); i++) {
            rated.put(known.get(i), offers.get(i));
        }
        ProviderOrder order = records.preference().order();
        Ranking<VmOffer> ranking =
                order.rank(List.copyOf(rated.keySet()), VmOffer.VIEW, tenant.nowMillis(), records.failedMembers());
        List<RankedOffer> ranked = new ArrayList<>();
        VmOffer before = null;
        for (VmOffer offer : ranking.all(ThreadLocalRandom.current()::nextInt)) {
            Ranking.Tier tier = ranking.tier(offer);
            String place =
                    switch (ranking.standing(offer)) {
                        case PROVEN -> "known to work, which counts first since others broke off";
                        case UNPROVEN -> "in the cheaper half, whose prices are not compared since others broke off";
                        case ORDINARY -> before == null || ranking.tier(before) != tier
                                ? "cheapest"
                                : after(before, offer, order);
                    };
            Offer made = Objects.requireNonNull(rated.get(offer));
            boolean isOwn = tenant.isOwn(made);
            ranked.add(new RankedOffer(
                    made,
                    offer.isAdmitted(),
                    isOwn,
                    offer.record().isPaused(tenant.nowMillis())
                            ? "its notices have wasted too much work"
                            : order == ProviderOrder.BY_RISK && !offer.record().isSuspect(tenant.nowMillis())
                                    ? standing(order, offer.isAdmitted(), isOwn) + byRisk(ranking, before, offer)
                                    : reason(tier, place, standing(order, offer.isAdmitted(), isOwn)),
                    ""));
            before = offer;
        }
        return ranked;
    }

    private static String byRisk(Ranking<VmOffer> ranking, @Nullable VmOffer before, VmOffer offer) {
        Risk risk = offer.risk();
        Ranking.Tier tier = ranking.tier(offer);
        if (tier == Ranking.Tier.BROKE_OFF || tier == Ranking.Tier.NOT_ADMITTED_BROKE_OFF) {
            return "but moved down since " + faults(risk);
        } else if (ranking.isSmallMarket()
                && risk.weightPermille() > 0
                && ranking.standing(offer) != Ranking.Standing.UNPROVEN) {
            return "but its price counts " + (risk.surchargedMicros(100) - 100) + " % higher since " + faults(risk);
        }
        return switch (ranking.standing(offer)) {
            case PROVEN -> "known to work, which counts first since others broke off";
            case UNPROVEN -> "at random, since others broke off and it has yet to serve this node";
            case ORDINARY -> before == null || ranking.tier(before) != tier
                    ? "cheapest"
                    : ranking.isSmallMarket()
                                    && before.risk().weightPermille() > 0
                                    && before.isAccelerated() == offer.isAccelerated()
                            ? "dearer"
                            : after(before, offer, ProviderOrder.BY_RISK);
        };
    }

    private static String faults(Risk risk) {
        String own = risk.isRepeated() ? "its last sessions with this node broke off" : "it has failed this node";
        String heard = "members' complaints weigh "
                + BigDecimal.valueOf(risk.complaintsPermille(), 3)
                        .stripTrailingZeros()
                        .toPlainString();
        return risk.complaintsPermille() == 0 ? own : risk.failuresPermille() == 0 ? heard : own + " and " + heard;
    }

    private static String after(VmOffer before, VmOffer offer, ProviderOrder order) {
        if (before.isAccelerated() && !offer.isAccelerated() && (before.micros() == 0) == (offer.micros() == 0)) {
            return "but not known to be accelerated";
        } else if (offer.micros() > before.micros()) {
            return "dearer";
        }
        return order == ProviderOrder.CHEAPEST ? "same price, by record and distance" : "same price, at random";
    }

    /** A node ranks itself among the admitted even while it is not on the member list. */
    private static String standing(ProviderOrder order, boolean isAdmitted, boolean isOwn) {
        if (isOwn) {
            return "this node, ";
        }
        return order == ProviderOrder.CHEAPEST ? "" : isAdmitted ? "admitted, " : "not admitted, ";
    }

    private static String reason(Ranking.Tier tier, String place, String standing) {
        return switch (tier) {
            case PREFERRED -> standing + place;
            case BROKE_OFF -> standing + "but its last session broke off";
            case NOT_ADMITTED -> "not admitted";
            case NOT_ADMITTED_BROKE_OFF -> "not admitted, and its last session broke off";
            case JUST_FAILED -> "failed in the last 15 minutes";
            case ON_PROBATION -> "returned a wrong result";
        };
    }

    /** How the provider says that its price comes about. */
    public String pricing() {
        if (offer.microsPerHour() == 0) {
            return isOwn ? "own use is free" : "free lease";
        }
        return offer.factorPermille() <= 0
                ? "fixed price"
                : BigDecimal.valueOf(offer.factorPermille(), 3)
                                .stripTrailingZeros()
                                .toPlainString() + " x its configured price, by its balance";
    }
}
