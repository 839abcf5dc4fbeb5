package io.omerta.sim.network.payment;

import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.session.Engine;
import io.omerta.sim.network.workload.WorkloadKinds;
import io.omerta.sim.network.workload.WorkloadSpec;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.UnionSchema;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Declares the payments workload. */
public final class PaymentsSchema implements WorkloadKinds {
    /** A time that means something else if it is 0, as a part of a second would become. */
    private static final SchemaNode<Long> LENGTH = QuantitySchema.durationAtLeast(0)
            .refine((nanos, node, reading) -> {
                if (nanos > 0 && seconds(nanos) == 0) {
                    reading.problem(
                            node.span(),
                            reading.label() + " is less than a second; payments count in whole seconds",
                            "give 1 s or more, or 0 s");
                }
                return nanos;
            });

    private static final Key<Long> GRACE = Key.withDefault(
            "grace",
            AttackMovesSchema.GRACE_PERIOD,
            "0 d",
            "For how many whole days after the end of a lock its claims are still confirmed; new networks have 14. The run is that much longer.");
    private static final Key<Long> DAYS = Key.withDefault(
            "days",
            new IntegerSchema(1, 3_650),
            "3",
            "Days with purchases and attacks. Four more follow, in which ledgers settle.");
    private static final Key<Long> BALANCE =
            Key.withDefault("balance", QuantitySchema.moneyAtLeast(0), "100 cr", "Initial balance of each peer.");
    private static final Key<Long> HOURLY_RATE =
            Key.withDefault("hourly_rate", QuantitySchema.moneyAtLeast(1), "2 cr", "Price of a VM per hour.");
    private static final Key<Long> ACQUAINTANCES = Key.withDefault(
            "acquaintances",
            new IntegerSchema(0, 200),
            "20",
            "Other peers that each peer has dealt with, buys from, and asks about what it has missed.");
    private static final Key<Long> DEALT = Key.withDefault(
            "dealt",
            QuantitySchema.moneyAtLeast(0),
            "20 cr",
            "Value of its earlier trades with each of them, which is its trust limit.");
    private static final Key<Long> ALLOWANCE = Key.withDefault(
            "allowance",
            QuantitySchema.moneyAtLeast(0),
            "2 cr",
            "What each peer may lose to strangers within 30 days, all together.");
    private static final Key<Boolean> WAITS = Key.withDefault(
            "waits",
            new BooleanSchema(),
            "false",
            "Whether providers wait until they can rely on a lock, usually two hours. Otherwise they start sooner"
                    + " for trusted consumers, and within their allowance.");
    private static final Key<Long> AWAKE = Key.withDefault(
            "awake_hours",
            new IntegerSchema(3, 24),
            "24",
            "Hours a day that each peer is online. Each has its own starting hour; the first node starts with the"
                    + " run.");
    private static final Key<Double> ALWAYS_ON = Key.withDefault(
            "always_on",
            ProbabilitySchema.share(),
            "0",
            "Share of the peers, from the second one on, that are always online, whatever \"awake_hours\" says.");
    private static final Key<Double> DOZING = Key.withDefault(
            "dozing",
            ProbabilitySchema.share(),
            "0",
            "Share of the peers, the last ones, that go offline at random times instead.");

    private static final Key<Long> WITHIN =
            Key.withDefault("within", LENGTH, "30 s", "Time for a statement to reach all online peers.");
    private static final Key<Boolean> HELD_BACK = Key.withDefault(
            "held_back",
            new BooleanSchema(),
            "false",
            "Whether an attacker chooses the delays up to that limit. Otherwise they are uniformly distributed.");
    private static final Key<Long> SPLIT_AT = Key.withDefault(
            "split_at", QuantitySchema.durationAtLeast(0), "0 s", "When the network is partitioned into two halves.");
    private static final Key<Long> SPLIT_FOR =
            Key.withDefault("split_for", LENGTH, "0 s", "How long the partition lasts; 0 s for none.");
    private static final Key<PaymentsSpec.News> NEWS = Key.withDefault(
            "news",
            ObjectSchema.of(
                    "news",
                    List.of(WITHIN, HELD_BACK, SPLIT_AT, SPLIT_FOR),
                    fields -> new PaymentsSpec.News(
                            seconds(fields.get(WITHIN)),
                            fields.get(HELD_BACK),
                            seconds(fields.get(SPLIT_AT)),
                            seconds(fields.get(SPLIT_FOR)))),
            "{}",
            "How statements spread.");

    private static final Key<Double> PER_DAY = Key.withDefault(
            "per_day",
            new NumberSchema(new Range(0, true, 100, true)),
            "0",
            "Mean number of VMs that each peer rents per day.");
    private static final Key<Long> HOURS =
            Key.withDefault("hours", new IntegerSchema(1, 20), "2", "How long each of them is used.");
    private static final Key<Double> FROM_STRANGERS = Key.withDefault(
            "from_strangers",
            ProbabilitySchema.share(),
            "0",
            "Share of them that are rented from a Sybil identity of the attacker, which takes a minute's price ahead and"
                    + " serves nothing.");
    private static final Key<PaymentsSpec.Purchases> PURCHASES = Key.withDefault(
            "purchases",
            ObjectSchema.of(
                    "purchases",
                    List.of(PER_DAY, HOURS, FROM_STRANGERS),
                    fields -> new PaymentsSpec.Purchases(
                            fields.get(PER_DAY), fields.get(HOURS).intValue(), fields.get(FROM_STRANGERS))),
            "{}",
            "What honest peers buy.");

    private static final Key<Long> STAMP = Key.withDefault(
            "stamp",
            QuantitySchema.moneyAtMost(MoneyTerms.STAMP_MAX),
            "0.01 cr",
            "What each lock holds for 30 days besides its amount, so that a flood of locks ties up money.");
    private static final Key<Boolean> ON_ARRIVAL = Key.withDefault(
            "judged_on_arrival",
            new BooleanSchema(),
            "false",
            "Whether peers accept only locks that end within a day of their arrival. This is a control: validity"
                    + " must not depend on arrival time.");
    private static final Key<List<MoneyRule>> WITHOUT = Key.withDefault(
            "without",
            new ListSchema<>("rules", ChoiceSchema.of(MoneyRule.class), 0, MoneyRule.values().length),
            "[]",
            "Ledger rules that are turned off, for controls: to see what an attack does without them.");

    private static final Key<Engine> ENGINE = Key.withDefault(
            "engine",
            ChoiceSchema.of(Engine.class),
            "fast",
            "How ledgers are stored; trace and results are the same. fast: peers that are always online share one for honest trade."
                    + " reference: each peer has its own. compared: runs both, and checks that they agree.");

    private static final UnionSchema.Kind<PaymentsSpec> KIND = new UnionSchema.Kind<>(
            "payments",
            "Payments without session messages: who signs what, when others receive it,"
                    + " and what their ledgers confirm. For attacks on money that take months, or depend on a second.",
            ObjectSchema.of(
                    "payments",
                    List.of(
                            DAYS,
                            BALANCE,
                            HOURLY_RATE,
                            ACQUAINTANCES,
                            DEALT,
                            ALLOWANCE,
                            WAITS,
                            AWAKE,
                            ALWAYS_ON,
                            DOZING,
                            NEWS,
                            PURCHASES,
                            AttackMovesSchema.ATTACK,
                            STAMP,
                            ON_ARRIVAL,
                            WITHOUT,
                            GRACE,
                            ENGINE),
                    PaymentsSchema::bind));

    @Override
    public List<UnionSchema.Kind<? extends WorkloadSpec>> kinds() {
        return List.of(KIND);
    }

    static long seconds(long nanos) {
        return TimeUnit.NANOSECONDS.toSeconds(nanos);
    }

    private static PaymentsSpec bind(Fields fields) {
        return new PaymentsSpec(
                fields.get(DAYS).intValue(),
                new PaymentsSpec.Peers(
                        fields.get(BALANCE),
                        fields.get(HOURLY_RATE),
                        fields.get(ACQUAINTANCES).intValue(),
                        fields.get(DEALT),
                        fields.get(ALLOWANCE),
                        fields.get(WAITS),
                        new PaymentsSpec.Naps(fields.get(AWAKE).intValue(), fields.get(ALWAYS_ON), fields.get(DOZING))),
                fields.get(NEWS),
                fields.get(PURCHASES),
                fields.get(AttackMovesSchema.ATTACK),
                fields.get(STAMP),
                fields.get(ON_ARRIVAL),
                new LinkedHashSet<>(fields.get(WITHOUT)),
                seconds(fields.get(GRACE)),
                fields.get(ENGINE));
    }
}
