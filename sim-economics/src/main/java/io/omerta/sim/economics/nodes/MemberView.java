package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.economics.nodes.api.Market;
import io.omerta.sim.economics.nodes.api.Member;
import io.omerta.sim.economics.nodes.api.Offer;
import io.omerta.sim.network.shared.SharedWorld;
import io.omerta.sim.random.RandomStream;
import java.util.List;
import java.util.Objects;

/** An identity as its trader sees it. Checks every action before anything changes. */
record MemberView(Identity self, NodeEconomy economy) implements Member {
    private static final double HOURS_MAX = 10_000;

    @Override
    public PeerId id() {
        return self.id;
    }

    @Override
    public int day() {
        return economy.ledger.day();
    }

    @Override
    public int ageDays() {
        return day() - self.joinedDay;
    }

    @Override
    public RandomStream random() {
        return self.random;
    }

    @Override
    public long holdingMicros() {
        return self.holdingMicros;
    }

    @Override
    public long spendableMicros() {
        return economy.ledger.spendableMicros(self);
    }

    @Override
    public Settled ledger() {
        return economy.ledger.settled();
    }

    @Override
    public long trustMicros(PeerId peer) {
        SharedWorld world = economy.ledger.world;
        Belief belief = world == null ? self.belief : world.belief(self.number).orElse(self.belief);
        return belief.spareMicros(peer, economy.ledger.nowSeconds());
    }

    @Override
    public List<Offer> offers() {
        return economy.rentals.offers(self);
    }

    @Override
    public double cloudDollars() {
        return economy.cloud.dollars();
    }

    @Override
    public double savedDollars() {
        return self.savedDollars;
    }

    @Override
    public double soldHours() {
        return self.soldHours;
    }

    @Override
    public int machines() {
        return self.machines;
    }

    @Override
    public long priceMicros() {
        return self.priceMicros;
    }

    @Override
    public void ask(long priceMicros) {
        if (self.machines == 0) {
            throw new Plugged.Refused(
                    "set a price, but has no VM; give its group \"sells\", or check machines() first");
        }
        if (priceMicros < 1 || priceMicros > MoneyTerms.RATE_MAX) {
            throw new Plugged.Refused("asked " + Ledger.text(priceMicros) + " an hour; a price is " + Ledger.text(1)
                    + " to " + Ledger.text(MoneyTerms.RATE_MAX));
        }
        if (priceMicros != self.priceMicros) {
            double factor = self.priceMicros == 0 ? 1 : (double) priceMicros / self.priceMicros;
            self.group.add(Flow.PRICE_CHANGES, 1);
            self.group.add(Flow.PRICE_LOG_STEPS, Math.abs(StrictMath.log(factor)));
            GroupSpec.Sells sells = Objects.requireNonNull(self.group.spec.sells());
            self.enoughMicros *= self.group.isNode || sells.enoughHours() != null ? 1 : factor;
            self.priceMicros = priceMicros;
        }
    }

    @Override
    public void sell(boolean isSelling) {
        self.isSelling = isSelling;
    }

    @Override
    public void ignoreEnough() {
        self.ignoresEnough = true;
    }

    @Override
    public void askAhead(long seconds) {
        if (seconds < 0) {
            throw new Plugged.Refused("asked to be paid " + seconds + " seconds ahead; the least is 0");
        }
        self.aheadSeconds = seconds;
    }

    @Override
    public void witness(boolean signs) {
        economy.requireDailyTurn("witness");
        self.signs = signs;
    }

    @Override
    public void leave() {
        economy.requireDailyTurn("leave");
        economy.population.leave(self);
    }

    @Override
    public int rent(int machines, double hours) {
        economy.requireDailyTurn("rent");
        if (machines < 0 || !(hours > 0 && hours <= HOURS_MAX)) {
            throw new Plugged.Refused("rented " + machines + " VMs for " + hours
                    + " hours; give 0 or more VMs, for more than 0 and at most " + (long) HOURS_MAX + " hours");
        }
        return economy.rentExtra(self, machines, hours);
    }

    @Override
    public Member newIdentity(boolean isAdmitted) {
        economy.requireDailyTurn("newIdentity");
        return new MemberView(economy.population.sybil(self, isAdmitted), economy);
    }

    @Override
    public boolean give(Member receiver, long micros) {
        economy.requireDailyTurn("give");
        economy.ledger.give(self, identity(receiver), micros);
        return true;
    }

    @Override
    public boolean fakePurchase(Member seller, long micros) {
        give(seller, micros);
        if (micros > 0) {
            self.group.add(Flow.FAKE_SALES, 1);
            economy.issuance.sold(identity(seller), micros);
        }
        return true;
    }

    @Override
    public boolean isAdmitted() {
        return self.isAdmitted;
    }

    @Override
    public boolean isAway() {
        return self.isAway;
    }

    @Override
    public void report(String metric, double amount) {
        if (!Double.isFinite(amount) || !self.group.reported.containsKey(metric)) {
            throw new Plugged.Refused("reported " + amount + " for \"" + metric
                    + "\"; give a finite number, for one of TraderSpec.metrics(): " + self.group.reported.keySet());
        }
        self.group.reported.merge(metric, amount, Double::sum);
    }

    @Override
    public Market market() {
        return new MarketView(self, economy);
    }

    private Identity identity(Member member) {
        if (member instanceof MemberView view && view.economy == economy) {
            return view.self;
        }
        throw new Plugged.Refused(
                "paid an identity that is not in this replication; keep state in the Trader, not in its TraderSpec");
    }
}
