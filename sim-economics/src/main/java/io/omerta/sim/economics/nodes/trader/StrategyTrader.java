package io.omerta.sim.economics.nodes.trader;

import static io.omerta.sim.economics.nodes.api.Strategy.Setting.BUYING_PERCENT;
import static io.omerta.sim.economics.nodes.api.Strategy.Setting.EXTRA_RENTALS;
import static io.omerta.sim.economics.nodes.api.Strategy.Setting.FAIL_AFTER_PERCENT;
import static io.omerta.sim.economics.nodes.api.Strategy.Setting.FAIL_RATE_PERCENT;
import static io.omerta.sim.economics.nodes.api.Strategy.Setting.HOARD_PERCENT;
import static io.omerta.sim.economics.nodes.api.Strategy.Setting.PRICE_PERCENT;
import static io.omerta.sim.economics.nodes.api.Strategy.Setting.RENTAL_HOURS;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.rental.BalancePrice;
import io.omerta.protocol.rental.PriceLimit;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.economics.nodes.api.Job;
import io.omerta.sim.economics.nodes.api.Member;
import io.omerta.sim.economics.nodes.api.Offer;
import io.omerta.sim.economics.nodes.api.Outcome;
import io.omerta.sim.economics.nodes.api.Strategy;
import io.omerta.sim.economics.nodes.api.Trader;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One member of a {@link StrategyTeam}. Whatever the strategy does not set, it decides as a node. */
final class StrategyTrader implements Trader {
    private static final int ACCUSATION_DAYS = 30;

    private final StrategyTeam team;

    /** With a fixed price, which is set here. */
    private final Trader node;

    private Set<PeerId> victims = Collections.emptySet();
    private BalancePrice byBalance = BalancePrice.START;
    private long peakMicros;
    private int accusesOnDay;

    StrategyTrader(StrategyTeam team, Trader node) {
        this.team = team;
        this.node = node;
    }

    @Override
    public void day(Member self) {
        node.day(self);
        self.sell(team.sells(self));
        peakMicros = Math.max(peakMicros, self.holdingMicros());
        if (self.isAway()) {
            return;
        }
        byBalance = byBalance
                .under(self.market().rules())
                .nextDay(self.holdingMicros(), self.market().grantMicros());
        ask(self);
        long rentalMicros = team.strategy.get(RENTAL_HOURS) * team.others.lowestMicros();
        new Spree(team.strategy.get(EXTRA_RENTALS), team.strategy.get(RENTAL_HOURS))
                .rentWhile(self, member -> spareMicros(member) >= rentalMicros);
        if (team.lies(self) ? self.day() >= accusesOnDay : !victims.isEmpty()) {
            accuse(self);
        }
    }

    private void accuse(Member self) {
        Set<PeerId> earlier = victims;
        victims = team.lies(self) ? team.victims(earlier, self.market()) : Collections.emptySet();
        earlier.stream().filter(victim -> !victims.contains(victim)).forEach(self.market()::withdrawComplaint);
        victims.forEach(self.market()::complain);
        accusesOnDay = self.day() + (victims.isEmpty() ? 1 : ACCUSATION_DAYS);
    }

    private void ask(Member self) {
        long configured = self.priceMicros() == 0 ? 0 : self.market().configuredMicros();
        long basis = switch (team.strategy.basis()) {
            case NODE -> byBalance.micros(configured);
            case LOWEST -> team.others.lowestMicros();
            case MEDIAN -> team.others.medianMicros();
            case CONFIGURED -> configured;
        };
        // Free leases stay free, and without offers to follow the price stays.
        if (configured > 0 && basis > 0) {
            double micros = basis * (team.strategy.get(PRICE_PERCENT) / 100.0);
            self.ask(Math.max(BalancePrice.MICROS_MIN, Math.min(MoneyTerms.RATE_MAX, (long) micros)));
        }
    }

    private long spareMicros(Member self) {
        peakMicros = Math.max(peakMicros, self.holdingMicros());
        return self.holdingMicros() - (long) (peakMicros * (team.strategy.get(HOARD_PERCENT) / 100.0));
    }

    /** Draws nothing for 0 and 100, so that an honest strategy has the trace of a node. */
    private boolean happens(Member self, Strategy.Setting chance) {
        int percent = team.strategy.get(chance);
        return percent == 100 || (percent > 0 && self.random().nextInt(100) < percent);
    }

    @Override
    public @Nullable Offer choose(Member self, Job job, List<Offer> offers) {
        long spare = spareMicros(self);
        offers.removeIf(offer -> !job.canPay(offer) || job.costMicros(offer) > spare);
        return !offers.isEmpty() && happens(self, BUYING_PERCENT) ? node.choose(self, job, offers) : null;
    }

    @Override
    public long serves(Member self, long seconds) {
        return team.fails(self) && happens(self, FAIL_RATE_PERCENT)
                ? seconds * team.strategy.get(FAIL_AFTER_PERCENT) / 100
                : seconds;
    }

    @Override
    public long priceLimitMicros(Member self, long cheapestMicros) {
        return PriceLimit.micros(cheapestMicros, byBalance.under(self.market().rules()));
    }

    @Override
    public long renewalMicros(Member self, long lastMicros) {
        return node.renewalMicros(self, lastMicros);
    }

    @Override
    public void ended(Member self, Outcome outcome) {
        // A node would withdraw its complaint after a good session.
        if (!outcome.isComplete() || !victims.contains(outcome.provider())) {
            node.ended(self, outcome);
        }
    }
}
