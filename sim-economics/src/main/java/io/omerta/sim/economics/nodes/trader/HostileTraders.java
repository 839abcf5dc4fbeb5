package io.omerta.sim.economics.nodes.trader;

import io.omerta.sim.economics.nodes.api.Days;
import io.omerta.sim.economics.nodes.api.Member;
import io.omerta.sim.economics.nodes.api.Trader;
import io.omerta.sim.economics.nodes.api.TraderKinds;
import io.omerta.sim.economics.nodes.api.TraderSpec;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.UnionSchema.Kind;
import java.util.List;

/** Declares the built-in attackers. Each trades like {@code steady} until its attack begins. */
public final class HostileTraders implements TraderKinds {
    static final Key<Integer> FROM = Key.withDefault("from", Days.atLeast(0), "0 d", "When the attack begins.");
    private static final Key<Long> NAMES = Key.withDefault(
            "names", new IntegerSchema(1, 100_000), "10", "Sybil identities that each attacker creates.");
    private static final Key<Long> ADMITTED = Key.withDefault(
            "admitted", new IntegerSchema(0, 100_000), "0", "How many of them stewards are deceived into admitting.");
    private static final Key<Double> HOURS = Key.withDefault(
            "hours",
            new NumberSchema(new Range(0.1, true, 21, true)),
            "8",
            "Length of the rentals on which it spends its gains.");
    private static final Key<Long> AMOUNT = Key.withDefault(
            "amount", QuantitySchema.moneyAtLeast(1), "1 cr", "Size of each payment between its identities.");
    private static final Key<Integer> OVER = Key.withDefault(
            "over", Days.atLeast(1), "365 d", "Time in which its failure rate rises from none to all sessions.");
    static final Key<Double> SERVES = Key.withDefault(
            "serves",
            new ProbabilitySchema("a share", new Range(0, true, 1, false)),
            "0.5",
            "Share of a failing session that it serves.");
    static final Key<Long> AHEAD =
            Key.withDefault("ahead", QuantitySchema.durationAtLeast(0), "60 s", "How far ahead it asks to be paid.");

    @Override
    public List<Kind<? extends TraderSpec>> kinds() {
        return List.of(
                Kind.of(
                        "ring",
                        "An attacker whose identities fake sales in a circle every day, and spend whatever that gains.",
                        List.of(FROM, NAMES, AMOUNT, HOURS),
                        fields -> new Ring(
                                fields.get(FROM), fields.get(NAMES).intValue(), fields.get(AMOUNT), fields.get(HOURS))),
                Kind.of(
                        "sybil",
                        "An attacker that creates identities and spends whatever they are given.",
                        List.of(FROM, NAMES, ADMITTED, HOURS),
                        fields -> new Sybil(
                                fields.get(FROM),
                                fields.get(NAMES).intValue(),
                                fields.get(ADMITTED).intValue(),
                                fields.get(HOURS))),
                Kind.of(
                        "dust",
                        "An attacker that spreads small amounts over identities, so that most accounts look poor.",
                        List.of(FROM, NAMES, AMOUNT),
                        fields -> new Dust(fields.get(FROM), fields.get(NAMES).intValue(), fields.get(AMOUNT))),
                Kind.of(
                        "dumper",
                        "An attacker that stops selling and spends all that it has saved.",
                        List.of(FROM, HOURS),
                        fields -> new Dumper(fields.get(FROM), fields.get(HOURS))),
                Kind.of(
                        "silent-witness",
                        "An attacker that stays online and does not testify as a witness.",
                        List.of(FROM),
                        fields -> new SilentWitness(fields.get(FROM))),
                Kind.of(
                        "degrading",
                        "An attacker that earns trust as a provider and then fails more and more sessions.",
                        List.of(FROM, OVER, SERVES, AHEAD),
                        fields -> new Degrading(
                                fields.get(FROM),
                                fields.get(OVER),
                                fields.get(SERVES),
                                fields.get(AHEAD) / VirtualTime.SECOND)));
    }

    private record Dust(int attackDay, int names, long amountMicros) implements TraderSpec {
        @Override
        public Trader create() {
            return new Trader() {
                private int created;

                @Override
                public void day(Member self) {
                    for (int today = 0;
                            self.day() >= attackDay
                                    && today < Sybil.NAMES_PER_DAY
                                    && created < names
                                    && self.spendableMicros() >= amountMicros;
                            today++) {
                        self.give(self.newIdentity(false), amountMicros);
                        created++;
                    }
                }
            };
        }
    }

    private record Dumper(int attackDay, double hours) implements TraderSpec, Trader {
        @Override
        public Trader create() {
            return this;
        }

        @Override
        public void day(Member self) {
            if (self.day() >= attackDay) {
                self.sell(false);
                self.rent(Integer.MAX_VALUE, hours);
            }
        }
    }

    private record SilentWitness(int attackDay) implements TraderSpec, Trader {
        @Override
        public Trader create() {
            return this;
        }

        @Override
        public void day(Member self) {
            self.witness(self.day() < attackDay);
        }
    }

    private record Degrading(int attackDay, int overDays, double share, long aheadSeconds)
            implements TraderSpec, Trader {
        @Override
        public Trader create() {
            return this;
        }

        @Override
        public void day(Member self) {
            if (self.day() >= attackDay) {
                self.askAhead(aheadSeconds);
            }
        }

        @Override
        public long serves(Member self, long seconds) {
            boolean fails = self.random().nextBernoulli((self.day() - attackDay) / (double) overDays);
            return fails ? (long) (share * seconds) : seconds;
        }
    }
}
