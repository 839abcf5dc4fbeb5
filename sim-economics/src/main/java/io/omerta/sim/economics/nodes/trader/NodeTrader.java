package io.omerta.sim.economics.nodes.trader;

import io.omerta.protocol.job.ProviderOrder;
import io.omerta.protocol.job.ProviderRecord;
import io.omerta.protocol.job.Ranking;
import io.omerta.protocol.rental.BalancePrice;
import io.omerta.protocol.rental.PriceLimit;
import io.omerta.protocol.risk.Risk;
import io.omerta.protocol.risk.RiskBudget;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.economics.nodes.api.Job;
import io.omerta.sim.economics.nodes.api.Market;
import io.omerta.sim.economics.nodes.api.Member;
import io.omerta.sim.economics.nodes.api.Offer;
import io.omerta.sim.economics.nodes.api.Outcome;
import io.omerta.sim.economics.nodes.api.Trader;
import io.omerta.sim.economics.nodes.api.TraderSpec;
import io.omerta.sim.random.RandomStream;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Decides by the classes that a live node calls: {@link BalancePrice}, {@link PriceLimit}, {@link RiskBudget} and {@link ProviderOrder}. */
final class NodeTrader implements Trader {
    enum Pricing {
        BY_BALANCE,
        FIXED
    }

    /** Nodes run the first two and the last. The others are controls that hide facts from the first. */
    enum Order {
        RANKED,
        SPREAD,
        INCAUTIOUS,
        ADMITTED,
        RELIABLE,
        CHEAPEST,
        NEAREST
    }

    /** @param owner decides whether to join and to leave */
    record Spec(
            Pricing pricing,
            Order order,
            boolean hasBudget,
            boolean complains,
            @Nullable Long priceMaxMicros,
            int anchors,
            TraderSpec owner)
            implements TraderSpec {
        boolean ranksByRisk() {
            return (hasBudget || complains) && (order == Order.RANKED || order == Order.SPREAD);
        }

        @Override
        public Trader create() {
            return new NodeTrader(this);
        }

        @Override
        public boolean isNode() {
            return true;
        }

        @Override
        public boolean joins(double savedDollars, RandomStream random) {
            return owner.joins(savedDollars, random);
        }
    }

    private record Knowledge(
            Order order,
            Map<PeerId, ProviderRecord> failed,
            Set<PeerId> proven,
            Market market,
            Function<PeerId, Risk> risks)
            implements ProviderOrder.View<Offer> {
        @Override
        public long micros(Offer offer) {
            return offer.priceMicros();
        }

        @Override
        public boolean isAdmitted(Offer offer) {
            return offer.isAdmitted() || order == Order.RELIABLE || order == Order.CHEAPEST || order == Order.NEAREST;
        }

        @Override
        public ProviderRecord record(Offer offer) {
            if (failed.isEmpty()) {
                return ProviderRecord.NONE; // saves time: completed sessions count only after failures
            }
            return failed.getOrDefault(
                    offer.provider(),
                    proven.contains(offer.provider()) ? ProviderRecord.COMPLETED : ProviderRecord.NONE);
        }

        @Override
        public Risk risk(Offer offer) {
            return risks.apply(offer.provider());
        }

        @Override
        public double roundTrip(Offer offer) {
            return market.roundTrip(offer);
        }
    }

    private final Spec spec;
    private final Trader owner;

    /** Providers whose last session broke off. */
    private final Map<PeerId, ProviderRecord> failed = new LinkedHashMap<>();

    /** Providers that have completed a session. */
    private final Set<PeerId> proven = new LinkedHashSet<>();

    /** How many VMs it has asked of each provider within one second, which is how the VMs of a job arrive. */
    private final Map<PeerId, Integer> load = new LinkedHashMap<>();

    /** Null until it is needed, since the rules come with the market. */
    private @Nullable RiskBudget ownBudget;

    private long loadSeconds;
    private BalancePrice price = BalancePrice.START;

    private NodeTrader(Spec spec) {
        this.spec = spec;
        this.owner = spec.owner().create();
    }

    /** Asks today's price by the node's rule, and returns the rule's new state. */
    static BalancePrice followBalance(Member self, BalancePrice yesterday) {
        if (self.isAway()) {
            return yesterday;
        }
        Market market = self.market();
        BalancePrice today = yesterday.under(market.rules()).nextDay(self.holdingMicros(), market.grantMicros());
        if (self.priceMicros() > 0) {
            self.ask(today.micros(market.configuredMicros()));
        }
        return today;
    }

    @Override
    public void day(Member self) {
        if (spec.pricing() == Pricing.BY_BALANCE) {
            price = followBalance(self, price);
        }
        owner.day(self);
    }

    @Override
    public long renewalMicros(Member self, long lastMicros) {
        return BalancePrice.renewalMicros(self.market().rules(), lastMicros, self.priceMicros());
    }

    @Override
    public long priceLimitMicros(Member self, long cheapestMicros) {
        Long most = spec.priceMaxMicros();
        return most == null
                ? PriceLimit.micros(cheapestMicros, price.under(self.market().rules()))
                : most;
    }

    @Override
    public Offer choose(Member self, Job job, List<Offer> offers) {
        offers.removeIf(offer -> !job.canPay(offer));
        Market market = self.market();
        ProviderOrder order = spec.order() == Order.NEAREST
                ? ProviderOrder.CHEAPEST
                : spec.ranksByRisk() ? ProviderOrder.BY_RISK : ProviderOrder.ADMITTED_FIRST;
        Ranking<Offer> ranking = order.rank(
                offers,
                new Knowledge(spec.order(), failed, proven, market, risks(market)),
                1_000 * market.nowSeconds(),
                failedMembers(market));
        return spec.order() == Order.SPREAD
                ? leastLoaded(self, ranking)
                : offers.get(ranking.first(self.random()::nextInt));
    }

    private Function<PeerId, Risk> risks(Market market) {
        if (!spec.ranksByRisk()) {
            return provider -> Risk.NONE;
        }
        long now = market.nowSeconds();
        RiskBudget budget = budget(market);
        ToIntFunction<PeerId> complaints =
                spec.complains() ? market.complaintWeights(accuser -> budget.hasFailed(accuser, now)) : provider -> 0;
        return provider -> {
            Risk risk = budget.risk(provider, complaints.applyAsInt(provider), now);
            return spec.hasBudget()
                    ? risk
                    : new Risk(
                            risk.failuresPermille(), risk.isRepeated(), risk.complaintsPermille(), Risk.Caution.NONE);
        };
    }

    private RiskBudget budget(Market market) {
        if (ownBudget == null) {
            ownBudget = new RiskBudget(market.rules());
        }
        return ownBudget;
    }

    private long failedMembers(Market market) {
        if (failed.isEmpty() || spec.ranksByRisk() || (spec.order() != Order.RANKED && spec.order() != Order.SPREAD)) {
            return 0;
        }
        return failed.keySet().stream().filter(market::isListed).count();
    }

    private Offer leastLoaded(Member self, Ranking<Offer> ranking) {
        if (loadSeconds != self.market().nowSeconds()) {
            loadSeconds = self.market().nowSeconds();
            load.clear();
        }
        Offer best = Collections.min(
                ranking.all(self.random()::nextInt),
                ranking.spread(offer -> new Ranking.Use(load.getOrDefault(offer.provider(), 0), 0, false)));
        load.merge(best.provider(), 1, Integer::sum);
        return best;
    }

    @Override
    public void ended(Member self, Outcome outcome) {
        if (spec.ranksByRisk()) {
            weigh(self.market(), outcome);
        }
        if (outcome.isComplete()) {
            failed.remove(outcome.provider());
            proven.add(outcome.provider());
        } else if (spec.order() != Order.ADMITTED && spec.order() != Order.CHEAPEST) {
            failed.merge(
                    outcome.provider(),
                    ProviderRecord.failure(1_000 * self.market().nowSeconds()),
                    ProviderRecord::plus);
        }
    }

    private void weigh(Market market, Outcome outcome) {
        PeerId provider = outcome.provider();
        RiskBudget budget = budget(market);
        if (outcome.isComplete()) {
            if (budget.completed(provider, market.nowSeconds()) && spec.complains()) {
                market.withdrawComplaint(provider);
            }
        } else if (budget.failed(provider, market.nowSeconds()) && spec.complains()) {
            market.complain(provider);
        }
    }
}
