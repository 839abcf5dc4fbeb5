package io.omerta.sim.economics.nodes.trader;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.rental.BalancePrice;
import io.omerta.sim.economics.nodes.api.Days;
import io.omerta.sim.economics.nodes.api.Member;
import io.omerta.sim.economics.nodes.api.Offer;
import io.omerta.sim.economics.nodes.api.Trader;
import io.omerta.sim.economics.nodes.api.TraderKinds;
import io.omerta.sim.economics.nodes.api.TraderSpec;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.UnionSchema.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Declares the attackers that aim at a node's price rule and its order of providers. */
public final class MarketAttackers implements TraderKinds {
    private static final Key<Double> HOURS = Key.withDefault(
            "hours",
            new NumberSchema(new Range(0.1, true, 10_000, true)),
            "21",
            "Length of the rentals on which it spends.");
    private static final Key<Long> RENTS = Key.optional(
            "rents", new IntegerSchema(1, 1_000_000), "no limit", "The most rentals that it starts in a day.");
    private static final Key<Double> UNDER = Key.withDefault(
            "under",
            new NumberSchema(new Range(0, false, 100, true)),
            "0.95",
            "Its price from the first day on, as a multiple of the honest price at \"quantile\".");
    private static final Key<Double> QUANTILE = Key.withDefault(
            "quantile",
            ProbabilitySchema.share(),
            "0.1",
            "The quantile of honest prices that it follows daily; 0 is the lowest.");
    private static final Key<Double> FAILS =
            Key.withDefault("fails", ProbabilitySchema.share(), "0", "Share of sessions that it breaks off.");
    private static final Key<Boolean> SILENT =
            Key.withDefault("silent", new BooleanSchema(), "false", "Whether it does not testify as a witness.");
    private static final Key<Boolean> DUMPS =
            Key.withDefault("dumps", new BooleanSchema(), "false", "Whether it stops selling and spends its savings.");
    private static final Key<Integer> CYCLE = Key.optional(
            "cycle",
            Days.atLeast(1),
            "it never sells again",
            "With \"dumps\", it spends for the first 30 days of each such period, and sells for the rest.");
    private static final Key<Long> BARGAIN = Key.withDefault(
            "bargain",
            QuantitySchema.moneyAtLeast(0),
            "0 cr",
            "It rents every VM that costs at most this much an hour; with 0 cr, none.");
    private static final Key<Integer> RENAMES = Key.optional(
            "renames",
            Days.atLeast(1),
            "never",
            "How often it moves its money to a new identity, which is admitted like any newcomer of its group.");
    private static final Key<Long> AMOUNT =
            Key.withDefault("amount", QuantitySchema.moneyAtLeast(0), "160 cr", "Size of each gift.");
    private static final Key<Long> TARGETS = Key.withDefault(
            "targets", new IntegerSchema(1, 64), "4", "How many of its cheapest honest neighbours get a gift.");
    private static final Key<Integer> EVERY =
            Key.withDefault("every", Days.atLeast(1), "1 d", "Time between rounds of gifts.");
    private static final Key<Long> STAKE = Key.optional(
            "keeps", QuantitySchema.moneyAtLeast(0), "everything", "It rents VMs while it can spend more than this.");
    private static final Key<Long> KEEPS = Key.withDefault(
            "keeps", QuantitySchema.moneyAtLeast(0), "0 cr", "What it leaves in the identity that sells.");
    private static final Key<Boolean> SPENDS =
            Key.withDefault("spends", new BooleanSchema(), "true", "Whether it rents VMs with its money.");
    private static final Key<Long> PRICE = Key.withDefault(
            "price",
            new QuantitySchema(Dimension.MONEY, 1, MoneyTerms.RATE_MAX, false),
            "20 cr",
            "What it asks for an hour.");

    @Override
    public List<Kind<? extends TraderSpec>> kinds() {
        Key<Integer> from = HostileTraders.FROM;
        return List.of(
                Kind.of(
                        "undercutter",
                        "An attacker that knows every honest price and stays below it. It can hoard, fail sessions and change its name.",
                        List.of(
                                from,
                                UNDER,
                                QUANTILE,
                                FAILS,
                                HostileTraders.SERVES,
                                HostileTraders.AHEAD,
                                SILENT,
                                DUMPS,
                                CYCLE,
                                BARGAIN,
                                RENAMES,
                                HOURS,
                                RENTS),
                        fields -> new Undercutter(
                                fields.get(from),
                                undercut(fields),
                                new Undercutter.Failures(
                                        fields.get(FAILS),
                                        fields.get(HostileTraders.SERVES),
                                        fields.get(HostileTraders.AHEAD) / VirtualTime.SECOND),
                                fields.get(SILENT),
                                fields.get(DUMPS),
                                Objects.requireNonNullElse(fields.find(CYCLE), 1),
                                fields.get(BARGAIN),
                                Objects.requireNonNullElse(fields.find(RENAMES), Integer.MAX_VALUE),
                                spree(fields))),
                Kind.of(
                        "giver",
                        "An attacker that raises its cheapest competitors' prices with gifts, and sells below them.",
                        List.of(from, AMOUNT, TARGETS, EVERY, UNDER, QUANTILE, STAKE, HOURS, RENTS),
                        fields -> new Giver(
                                fields.get(from),
                                fields.get(AMOUNT),
                                fields.get(TARGETS).intValue(),
                                fields.get(EVERY),
                                undercut(fields),
                                Objects.requireNonNullElse(fields.find(STAKE), Long.MAX_VALUE),
                                spree(fields))),
                Kind.of(
                        "parker",
                        "An attacker that runs a node's price rule, and stays cheap by moving its income to a second identity.",
                        List.of(from, KEEPS, SPENDS, HOURS, RENTS),
                        fields -> new Parker(fields.get(from), fields.get(KEEPS), fields.get(SPENDS), spree(fields))),
                Kind.of(
                        "overpricer",
                        "An attacker that asks a high price, which nodes pay if no other admitted provider is free.",
                        List.of(from, PRICE, SPENDS, HOURS, RENTS),
                        fields -> new Overpricer(
                                fields.get(from), fields.get(PRICE), fields.get(SPENDS), spree(fields))));
    }

    private static Undercut undercut(Fields fields) {
        return new Undercut(fields.get(UNDER), fields.get(QUANTILE));
    }

    private static Spree spree(Fields fields) {
        Long rents = fields.find(RENTS);
        return new Spree(rents == null ? Integer.MAX_VALUE : rents.intValue(), fields.get(HOURS));
    }

    private record Giver(
            int attackDay,
            long amountMicros,
            int targets,
            int everyDays,
            Undercut undercut,
            long keepsMicros,
            Spree spree)
            implements TraderSpec, Trader {
        @Override
        public Trader create() {
            return this;
        }

        @Override
        public void day(Member self) {
            undercut.ask(self);
            if (self.day() < attackDay) {
                return;
            }
            if ((self.day() - attackDay) % everyDays == 0 && self.holdingMicros() >= amountMicros) {
                List<Offer> offers = self.market().honestOffers();
                offers.sort(Comparator.comparingLong(Offer::priceMicros));
                for (int i = 0; i < Math.min(targets, offers.size()) && self.spendableMicros() >= amountMicros; i++) {
                    self.market().give(offers.get(i), amountMicros);
                }
            }
            spree.rentWhile(self, member -> member.spendableMicros() > keepsMicros);
        }
    }

    private record Parker(int attackDay, long keepsMicros, boolean spends, Spree spree) implements TraderSpec {
        @Override
        public Trader create() {
            return new Trader() {
                private BalancePrice price = BalancePrice.START;
                private @Nullable Member second;

                @Override
                public void day(Member self) {
                    if (self.day() >= attackDay) {
                        second = second == null ? self.newIdentity(false) : second;
                        park(self, second);
                    }
                    price = NodeTrader.followBalance(self, price);
                }
            };
        }

        private void park(Member self, Member second) {
            long micros = Math.min(self.spendableMicros(), self.holdingMicros() - keepsMicros);
            if (micros > 0) {
                self.give(second, micros);
            }
            if (spends) {
                spree.rent(second);
            }
        }
    }

    private record Overpricer(int attackDay, long priceMicros, boolean spends, Spree spree)
            implements TraderSpec, Trader {
        @Override
        public Trader create() {
            return this;
        }

        @Override
        public void day(Member self) {
            if (self.day() >= attackDay) {
                self.ask(priceMicros);
                if (spends) {
                    spree.rent(self);
                }
            }
        }
    }
}
