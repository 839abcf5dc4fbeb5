package io.omerta.sim.economics.nodes.trader;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.sim.economics.nodes.api.Job;
import io.omerta.sim.economics.nodes.api.Member;
import io.omerta.sim.economics.nodes.api.Offer;
import io.omerta.sim.economics.nodes.api.Trader;
import io.omerta.sim.economics.nodes.api.TraderKinds;
import io.omerta.sim.economics.nodes.api.TraderSpec;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.UnionSchema.Kind;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Declares the built-in honest traders. */
public final class HonestTraders implements TraderKinds {
    private static final int REVIEW_DAYS = 90;

    // The defaults are the frequency and median size of overnight changes in on-demand GPU prices
    // (github.com/adriannutiu/gpu-rental-prices, commit ae6435a).
    private static final Key<Double> CHANGES = Key.withDefault(
            "changes", ProbabilitySchema.probability(), "0.046", "Probability that it changes its price on a day.");
    private static final Key<Double> STEP = Key.withDefault(
            "step", ProbabilitySchema.share(), "0.024", "A change multiplies or divides the price by 1 + step.");
    private static final Key<Double> WANTS = Key.withDefault(
            "wants_hours",
            new NumberSchema(Range.above(0)),
            "80",
            "The holding that it aims for, in hours at its own price.");
    private static final Key<Double> LOAD = Key.withDefault(
            "load", ProbabilitySchema.share(), "0.02", "The share of time for which it wants its VMs rented.");
    private static final Key<Double> LEAST = Key.withDefault(
            "least",
            new NumberSchema(Range.ANY),
            "0.01",
            "Dollars that 90 days must save for membership to be worthwhile.");
    private static final Key<Double> CURIOUS = Key.withDefault(
            "curious",
            ProbabilitySchema.share(),
            "0.1",
            "Share of candidates that join whatever their group has saved.");

    private static final Key<NodeTrader.Pricing> PRICING = Key.withDefault(
            "pricing",
            ChoiceSchema.of(NodeTrader.Pricing.class),
            "by-balance",
            "Whether its price follows its money, as with a node's machines.pricing.");
    private static final Key<NodeTrader.Order> ORDER = Key.withDefault(
            "order",
            ChoiceSchema.of(NodeTrader.Order.class),
            "ranked",
            "Whom it asks first. ranked: admitted providers, then reliable ones, then the cheapest, as in a network with a grant. spread: the same, but VMs wanted at once go to different providers before prices count, as in a batch job. nearest: the cheapest, then the nearest, as in other networks. The controls admitted and reliable use only that criterion before the price; cheapest uses neither. The control incautious is ranked without the preference for proven providers after failures.");
    private static final Key<Boolean> RISK_BUDGET = Key.withDefault(
            "risk_budget",
            new BooleanSchema(),
            "true",
            "With the orders ranked and spread: whether failures make it prefer proven providers to cheap ones. False is a control.");
    private static final Key<Boolean> COMPLAINTS = Key.withDefault(
            "complaints",
            new BooleanSchema(),
            "true",
            "With the orders ranked and spread: whether it publishes its providers' failures and weighs those of other members. False is a control.");
    private static final Key<Long> PRICE_MAX = Key.optional(
            "price_max",
            QuantitySchema.moneyAtLeast(0),
            "the highest of 20 cr, 20 cr times its own price factor, and ten times the cheapest offer",
            "The most that it pays for an hour.");
    private static final Key<Long> ANCHORS = Key.withDefault(
            "anchors",
            new IntegerSchema(0, 3),
            "3",
            "Members that it trusts for 20 cr from the start: its inviter and the first founders.");
    private static final Key<TraderSpec> CALCULATES = Key.optional(
            "calculates",
            ObjectSchema.<TraderSpec>of(
                    "an owner's calculation",
                    List.of(LEAST, CURIOUS),
                    fields -> new Calculating(fields.get(LEAST), fields.get(CURIOUS))),
            "it always joins and stays",
            "Its owner joins and leaves by savings, like the trader \"calculating\".");

    @Override
    public List<Kind<? extends TraderSpec>> kinds() {
        return List.of(
                Kind.of(
                        "node",
                        "Sets prices, chooses providers and renews rentals as a live node does.",
                        List.of(PRICING, ORDER, RISK_BUDGET, COMPLAINTS, PRICE_MAX, ANCHORS, CALCULATES),
                        fields -> new NodeTrader.Spec(
                                fields.get(PRICING),
                                fields.get(ORDER),
                                Boolean.TRUE.equals(fields.find(RISK_BUDGET)),
                                Boolean.TRUE.equals(fields.find(COMPLAINTS)),
                                fields.find(PRICE_MAX),
                                fields.get(ANCHORS).intValue(),
                                Objects.requireNonNullElse(fields.find(CALCULATES), new Steady()))),
                Kind.of(
                        "steady",
                        "Keeps its price and takes the cheapest free offer.",
                        List.of(),
                        fields -> new Steady()),
                Kind.of(
                        "by-balance",
                        "Lowers its price while it holds less than it wants, and raises it otherwise.",
                        List.of(CHANGES, STEP, WANTS),
                        fields -> new ByBalance(fields.get(CHANGES), fields.get(STEP), fields.get(WANTS))),
                Kind.of(
                        "by-load",
                        "Raises its price if its VMs were busier than it wants since the last change, and lowers it otherwise.",
                        List.of(CHANGES, STEP, LOAD),
                        fields -> new ByLoad(fields.get(CHANGES), fields.get(STEP), fields.get(LOAD))),
                Kind.of(
                        "hoarder",
                        "Always sells, and sends its own jobs to the cloud.",
                        List.of(),
                        fields -> new Hoarder()),
                Kind.of(
                        "calculating",
                        "Joins if its group saved dollars in the last 90 days, and leaves after 90 days in which it did not.",
                        List.of(LEAST, CURIOUS),
                        fields -> new Calculating(fields.get(LEAST), fields.get(CURIOUS))));
    }

    private static void move(Member self, boolean isUp, double step) {
        if (self.priceMicros() == 0) {
            return; // free leases stay free
        }
        double price = isUp ? Math.ceil(self.priceMicros() * (1 + step)) : self.priceMicros() / (1 + step);
        self.ask(Math.max(1, Math.min(MoneyTerms.RATE_MAX, (long) price)));
    }

    private record Steady() implements TraderSpec, Trader {
        @Override
        public Trader create() {
            return this;
        }
    }

    private record ByBalance(double changes, double step, double wantsHours) implements TraderSpec, Trader {
        @Override
        public Trader create() {
            return this;
        }

        @Override
        public void day(Member self) {
            if (self.machines() > 0 && self.random().nextBernoulli(changes)) {
                move(self, self.holdingMicros() >= wantsHours * self.priceMicros(), step);
            }
        }
    }

    private record ByLoad(double changes, double step, double load) implements TraderSpec {
        @Override
        public Trader create() {
            return new Trader() {
                private int changedAtAge;
                private double soldHours;

                @Override
                public void day(Member self) {
                    double offeredHours = 24.0 * self.machines() * (self.ageDays() - changedAtAge);
                    if (offeredHours > 0 && self.random().nextBernoulli(changes)) {
                        move(self, self.soldHours() - soldHours > load * offeredHours, step);
                        changedAtAge = self.ageDays();
                        soldHours = self.soldHours();
                    }
                }
            };
        }
    }

    private record Hoarder() implements TraderSpec, Trader {
        @Override
        public Trader create() {
            return this;
        }

        @Override
        public void day(Member self) {
            self.ignoreEnough();
        }

        @Override
        public @Nullable Offer choose(Member self, Job job, List<Offer> offers) {
            return null;
        }
    }

    private record Calculating(double leastDollars, double curious) implements TraderSpec {
        @Override
        public boolean joins(double savedDollars, RandomStream random) {
            return random.nextBernoulli(curious) || savedDollars >= leastDollars;
        }

        @Override
        public Trader create() {
            return new Trader() {
                private double savedBefore;

                @Override
                public void day(Member self) {
                    if (self.ageDays() > 0 && self.ageDays() % REVIEW_DAYS == 0) {
                        if (self.savedDollars() - savedBefore < leastDollars) {
                            self.leave();
                        }
                        savedBefore = self.savedDollars();
                    }
                }
            };
        }
    }
}
