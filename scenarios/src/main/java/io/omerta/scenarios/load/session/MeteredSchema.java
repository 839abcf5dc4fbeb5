package io.omerta.scenarios.load.session;

import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.fault.SelectorSchema;
import io.omerta.sim.network.workload.NodeGossip;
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
import org.jspecify.annotations.Nullable;

/** Declares what sessions of version 2 of the protocol have beside those of version 1. */
public final class MeteredSchema {
    /** By which version sessions are held; a scenario that does not say it has the one of its own language. */
    public static final Key<Long> VERSION = Key.withDefault(
            "version",
            new IntegerSchema(1, 3),
            "1",
            "Protocol version of the sessions; by default that of \"schema_version\". A"
                    + " variant may set another, to compare.");

    /** Those that "required_properties" takes besides the two that v2 has too. */
    public static final List<String> PROPERTIES_OF_VERSION_3 =
            List.of("plain-sums", "money-conserved", "firm-payments-stay");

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
            new QuantitySchema(Dimension.DURATION, 0, MoneyTerms.GRACE_DAYS_MAX * VirtualTime.DAY, false),
            MoneyTerms.GRACE_DAYS + " d",
            "Grace period: for how many whole days after the end of a lock its payments are still confirmed."
                    + " The default is 0 with a cassette that was recorded before locks had one.");
    private static final Key<List<String>> REQUIRED = Key.withDefault(
            "required_properties",
            new ListSchema<>(
                    "properties", ChoiceSchema.of(Property.class).map(ChoiceSchema::word), 0, Property.values().length),
            "[]",
            "Properties that take hours to judge. A run that is too short or too unstable for one omits it;"
                    + " if it is listed here, the run is inconclusive instead.");
    private static final Key<NodeGossip> GOSSIP = Key.withDefault(
            "gossip",
            ChoiceSchema.of(NodeGossip.class),
            "statements",
            "What nodes gossip. \"statements\": locks and claims, as live nodes do. \"live\": chain heads and blocks too,"
                    + " on which no payment depends. \"legacy\": without negotiated features; the default with an older cassette.");
    private static final Key<NodeSelector> LAPTOPS = Key.withDefault(
            "laptops", SelectorSchema.NODES, "{fraction: 0}", "Nodes that are suspended for a part of each day.");
    private static final Key<Long> AWAKE_HOURS = Key.withDefault(
            "awake_hours",
            new IntegerSchema(1, 23),
            "8",
            "Hours a day that they are online, each from its own starting hour.");
    private static final Key<Long> COMPANIONS = Key.withDefault(
            "companions",
            new IntegerSchema(0, 100),
            "3",
            "Jurors that must answer a node. A value other than 3 is also the number of trusted or listed neighbours that keep it online, instead of one. 0 is a control.");

    private static final Key<NodeSelector> METERS =
            Key.required("meters", SelectorSchema.NODES, "Five nodes that sign in the consumers' place.");
    private static final Key<Long> AFTER = Key.withDefault(
            "after",
            QuantitySchema.durationAtLeast(0),
            "10 min",
            "Time from the start of service until the consumer leaves.");
    private static final Key<Long> LIMIT =
            Key.required("limit", QuantitySchema.moneyAtLeast(1), "The most that the meters may sign for.");
    private static final Key<Absence> AWAY = Key.optional(
            "away",
            ObjectSchema.of(
                    "an absence",
                    List.of(METERS, AFTER, LIMIT),
                    fields -> new Absence(fields.get(METERS), fields.get(AFTER), fields.get(LIMIT))),
            "consumers stay online",
            "Whether consumers go offline while their VMs run, and who signs for them. The session ends as usual.");
    private static final Key<Long> FROM = Key.withDefault(
            "from",
            QuantitySchema.durationAtLeast(0),
            "0 s",
            "When the network switches to protocol v2. Sessions that began earlier finish under v1.");
    static final Key<List<MoneyRule>> WITHOUT = Key.withDefault(
            "without",
            new ListSchema<>("rules", ChoiceSchema.of(MoneyRule.class), 0, MoneyRule.values().length),
            "[]",
            "Ledger rules to turn off, for control runs.");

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
                            "protocol v2 settings",
                            List.of(
                                    DEALT,
                                    STRANGERS,
                                    LOCK_DURATION,
                                    GRACE,
                                    MembersSchema.FOUNDERS,
                                    MembersSchema.JOINS,
                                    MembersSchema.LISTED,
                                    MembersSchema.OFFICE_HOURS,
                                    MembersSchema.WITH_WITNESSES,
                                    MembersSchema.PROVEN,
                                    LAPTOPS,
                                    AWAKE_HOURS,
                                    COMPANIONS,
                                    AWAY,
                                    FROM,
                                    WITHOUT,
                                    MACHINES,
                                    JobSchema.JOB,
                                    REQUIRED,
                                    GOSSIP),
                            MeteredSchema::bind)
                    .checking(fields -> {
                        checkGrace(fields);
                        MembersSchema.check(fields);
                    }),
            "{}",
            "Settings for protocols v2 and v3, in which a VM is paid by the second.");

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
                fields.get(COMPANIONS).intValue(),
                fields.find(AWAY),
                fields.get(FROM),
                rules,
                fields.find(MACHINES),
                fields.find(JobSchema.JOB),
                (int) (fields.get(GRACE) / VirtualTime.DAY),
                MembersSchema.bind(fields),
                fields.get(REQUIRED),
                fields.get(GOSSIP));
    }

    static void checkGrace(Fields fields) {
        long nanos = orZero(fields.find(GRACE));
        if (nanos % VirtualTime.DAY != 0) {
            long days = nanos / VirtualTime.DAY;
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
