package io.omerta.scenarios.load.session;

import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.rules.Grace;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.fault.SelectorSchema;
import io.omerta.sim.network.workload.SessionsSpec.Absence;
import io.omerta.sim.network.workload.SessionsSpec.Machines;
import io.omerta.sim.network.workload.SessionsSpec.Metered;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Declares the members of a network, their locks and their machines. */
public final class MeteredSchema {

    /** It is there so that a stored scenario says which protocol it ran. */
    public static final Key<Long> VERSION =
            Key.withDefault("version", new IntegerSchema(3, 3), "3", "Version of the protocol that the nodes run.");

    private enum Property {
        BOOKS_CONVERGE,
        BOUNDED_LOSSES,
        PLAIN_SUMS,
        MONEY_CONSERVED,
        FIRM_PAYMENTS_STAY
    }

    private static final Key<Long> DEALT = Key.withDefault(
            "dealt",
            QuantitySchema.moneyAtLeast(0),
            "20 cr",
            "Value of earlier trades between acquainted peers, which is their trust limit.");
    private static final Key<NodeSelector> STRANGERS = Key.withDefault(
            "strangers",
            SelectorSchema.NODES,
            "{fraction: 0}",
            "Nodes without earlier trades, which nobody trusts or lists.");
    private static final Key<Long> LOCK_DURATION = Key.withDefault(
            "lock_duration",
            QuantitySchema.durationAtLeast(1_000_000_000),
            "2 h",
            "Time from the start of a lock to the end of service; at most a day.");
    static final Key<Long> GRACE = Key.withDefault(
            "grace",
            new QuantitySchema(Dimension.DURATION, 0, Grace.DAYS_MAX * VirtualTime.DAY, false),
            Grace.DAYS + " d",
            "Grace period: for how many whole days after the end of a lock its payments are still confirmed. At least "
                    + Grace.DAYS_MIN + " d.");
    private static final Key<List<String>> REQUIRED = Key.withDefault(
            "required_properties",
            new ListSchema<>(
                    "properties", ChoiceSchema.of(Property.class).map(ChoiceSchema::word), 0, Property.values().length),
            "[]",
            "Properties that take hours to judge. A run that is too short or too unstable for one omits it;"
                    + " if it is listed here, the run is inconclusive instead.");
    private static final Key<NodeSelector> LAPTOPS = Key.withDefault(
            "laptops", SelectorSchema.NODES, "{fraction: 0}", "Nodes that are suspended for a part of each day.");
    private static final Key<Long> AWAKE_HOURS = Key.withDefault(
            "awake_hours",
            new IntegerSchema(1, 23),
            "8",
            "Hours a day that they are online, each from its own starting hour.");

    private static final Key<NodeSelector> METERS = Key.withDefault(
            "meters", SelectorSchema.NODES, "{fraction: 0}", "Five nodes that sign in the consumers' place, or none.");
    private static final Key<Long> AFTER = Key.withDefault(
            "after",
            QuantitySchema.durationAtLeast(0),
            "10 min",
            "Time from the start of service until the consumer leaves.");
    private static final Key<Long> LIMIT = Key.required(
            "limit",
            QuantitySchema.moneyAtLeast(1),
            "The highest total of a session that runs without its consumer. Meters sign as much of it as the consumer's trust covers,"
                    + " and the provider gives credit for as much as its own trust does.");
    private static final Key<Absence> AWAY = Key.optional(
            "away",
            ObjectSchema.of(
                    "an absence",
                    List.of(METERS, AFTER, LIMIT),
                    fields -> new Absence(fields.get(METERS), fields.get(AFTER), fields.get(LIMIT))),
            "consumers stay online",
            "Whether consumers go offline while their VMs run, and what that may cost. The session ends as usual.");
    private static final List<MoneyRule> TRUST_RULES =
            List.of(MoneyRule.BOOK, MoneyRule.ALLOWANCE, MoneyRule.LASTING_LOSS, MoneyRule.CREDIT);

    static final Key<List<MoneyRule>> WITHOUT = Key.withDefault(
            "without",
            new ListSchema<>("rules", ChoiceSchema.among(TRUST_RULES), 0, TRUST_RULES.size()),
            "[]",
            "Rules of a provider's trust limits to turn off, for control runs.");

    private static final Key<Long> BOOT = Key.withDefault(
            "boot", QuantitySchema.durationAtLeast(0), "35 s", "Time from the request until the VM serves.");
    private static final Key<Double> BOOT_FAILURES =
            Key.withDefault("boot_failures", ProbabilitySchema.share(), "0.01", "Share of VMs that fail to boot.");
    private static final Key<Long> BREAKS_AFTER = Key.optional(
            "breaks_after",
            QuantitySchema.durationAtLeast(1),
            "never",
            "Mean time to failure of a VM; exponentially distributed.");
    private static final Key<Machines> MACHINES = Key.optional(
            "machines",
            ObjectSchema.of(
                    "machines",
                    List.of(BOOT, BOOT_FAILURES, BREAKS_AFTER),
                    fields -> new Machines(
                            fields.get(BOOT), fields.get(BOOT_FAILURES), orZero(fields.find(BREAKS_AFTER)))),
            "VMs start at once and never fail",
            "Life cycle of rented VMs. A VM is also lost when its host crashes.");

    static final Key<Metered> METERED = Key.withDefault(
            "metered",
            ObjectSchema.of(
                            "settings of members and machines",
                            List.of(
                                    DEALT,
                                    STRANGERS,
                                    LOCK_DURATION,
                                    GRACE,
                                    MembersSchema.FOUNDERS,
                                    MembersSchema.JOINS,
                                    MembersSchema.LISTED,
                                    MembersSchema.OFFICE_HOURS,
                                    LAPTOPS,
                                    AWAKE_HOURS,
                                    AWAY,
                                    WITHOUT,
                                    MACHINES,
                                    JobSchema.JOB,
                                    REQUIRED),
                            MeteredSchema::bind)
                    .checking(fields -> {
                        checkGrace(fields);
                        MembersSchema.check(fields);
                    }),
            "{}",
            "The members, their locks and their VMs, which are paid by the second.");

    private MeteredSchema() {}

    private static Metered bind(Fields fields) {
        List<MoneyRule> without = fields.get(WITHOUT);
        Set<MoneyRule> rules = EnumSet.noneOf(MoneyRule.class);
        rules.addAll(without);
        return new Metered(
                fields.get(DEALT),
                fields.get(STRANGERS),
                fields.get(LOCK_DURATION),
                fields.get(LAPTOPS),
                fields.get(AWAKE_HOURS).intValue(),
                fields.find(AWAY),
                rules,
                fields.find(MACHINES),
                fields.find(JobSchema.JOB),
                graceDays(fields),
                MembersSchema.bind(fields),
                fields.get(REQUIRED));
    }

    /** Of the scenario's rules, or else of {@link #GRACE}. */
    static int graceDays(Fields fields) {
        long millis = RulesSchema.given(fields)
                .values()
                .getOrDefault(ProtocolRule.GRACE, fields.get(GRACE) / VirtualTime.MILLISECOND);
        return (int) TimeUnit.MILLISECONDS.toDays(millis);
    }

    static void checkGrace(Fields fields) {
        Long nanos = fields.find(GRACE);
        if (nanos == null) {
            return;
        }
        long days = nanos / VirtualTime.DAY;
        if (days < Grace.DAYS_MIN) {
            fields.problem(
                    GRACE,
                    "the grace period is at least " + Grace.DAYS_MIN + " days",
                    "write " + Grace.DAYS_MIN + " d or more, or remove it");
        } else if (nanos % VirtualTime.DAY != 0) {
            fields.problem(
                    GRACE,
                    "the grace period is a whole number of days",
                    "write " + days + " d or " + (days + 1) + " d");
        }
    }

    private static long orZero(@Nullable Long value) {
        return value == null ? 0 : value;
    }
}
