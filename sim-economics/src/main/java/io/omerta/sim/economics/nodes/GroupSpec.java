package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.sim.economics.nodes.api.TraderKinds;
import io.omerta.sim.economics.nodes.api.TraderSpec;
import io.omerta.sim.random.law.Sampler;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Members that behave alike, as a scenario describes them. The keys below document the components. */
record GroupSpec(
        String name,
        int count,
        long balanceMicros,
        @Nullable Long growsTo,
        double leavesPerYear,
        double admitted,
        @Nullable Buys buys,
        @Nullable Sells sells,
        Plugged<TraderSpec> trader) {
    static final int MEMBERS_MAX = 100_000;
    static final TextSchema NAMED =
            new TextSchema("a name of lower-case letters, digits and '-'", "[a-z][a-z0-9-]{0,30}", "members", null);

    record Buys(Sampler perDay, Sampler hours, Sampler machines, Sampler size, boolean avoidsFailed, Habits habits) {}

    record Sells(
            long priceMicros,
            double spread,
            int machines,
            long enoughMicros,
            @Nullable Double enoughHours,
            Sampler available,
            double breaks,
            @Nullable DataCentre dataCentre) {}

    private static final Key<Sampler> PER_DAY = Key.withDefault(
            "per_day",
            Distributions.between(0, 100),
            "0.1",
            "Mean number of jobs a day, at random times. A distribution is drawn once for each member.");
    private static final Key<Sampler> HOURS = Key.withDefault(
            "hours",
            Distributions.between(0.0002, 10_000),
            "4",
            "Length of a job. One longer than \"session\" is a series of sessions.");
    private static final Key<Sampler> WIDTH = Key.withDefault(
            "machines",
            Distributions.between(1, 1_000),
            "1",
            "VMs that a job needs, each placed separately. A fraction is rounded up or down at random.");
    private static final Key<Sampler> SIZE = Key.withDefault(
            "size",
            Distributions.between(1, 1_000),
            "1",
            "How many of one seller's \"machines\" each VM of a job takes and pays for; rounded.");
    private static final Key<Boolean> AVOIDS = Key.withDefault(
            "avoids_failed",
            new BooleanSchema(),
            "false",
            "Whether a member never returns to a provider that has failed it. A node only asks it last.");

    private static final Key<Long> PRICE = Key.withDefault(
            "price",
            new QuantitySchema(Dimension.MONEY, 0, MoneyTerms.RATE_MAX, false),
            "1 cr",
            "Price of a VM hour; 0 cr for free leases. Newcomers that are not nodes scale it by how far their group's prices have moved.");
    private static final Key<Double> SPREAD = Key.withDefault(
            "spread",
            new NumberSchema(new Range(0, true, 3, true)),
            "0",
            "Standard deviation of the logarithm of members' first prices.");
    private static final Key<Long> MACHINES =
            Key.withDefault("machines", new IntegerSchema(1, 10_000), "1", "VMs that a member can serve at once.");
    private static final Key<Long> ENOUGH = Key.optional(
            "enough",
            QuantitySchema.moneyAtLeast(0),
            "never enough",
            "A member does not sell while it holds this much. It moves in proportion to the member's price, except for nodes.");
    private static final Key<Double> ENOUGH_HOURS = Key.optional(
            "enough_hours",
            new NumberSchema(Range.above(0)),
            "never enough",
            "A member does not sell while its money buys this many hours at the median price of honest sellers.");
    private static final Key<Double> BREAKS = Key.withDefault(
            "breaks", ProbabilitySchema.share(), "0", "Share of sessions that break off halfway by accident.");
    private static final Key<Sampler> AVAILABLE = Key.withDefault(
            "available",
            Distributions.between(0, 1),
            "1",
            "Share of days on which its VMs are on offer; a node is offline on the others. A distribution is drawn once for each member.");

    private static final Key<String> NAME = Key.required("name", NAMED, "Name of the group; its metrics end with it.");
    private static final Key<Long> COUNT =
            Key.required("count", new IntegerSchema(1, MEMBERS_MAX), "Members on the first day.");
    private static final Key<Long> BALANCE = Key.withDefault(
            "balance",
            QuantitySchema.moneyAtMost(MoneyTerms.AMOUNT_MAX),
            "0 cr",
            "What each of them holds. Later members join without money.");
    private static final Key<Long> GROWS_TO = Key.optional(
            "grows_to",
            new IntegerSchema(1, MEMBERS_MAX),
            "nobody joins",
            "Members on the last day. Growth is exponential, and departures by \"leaves_per_year\" are replaced.");
    private static final Key<Double> LEAVES = Key.withDefault(
            "leaves_per_year",
            new NumberSchema(new Range(0, true, 52, true)),
            "0",
            "Rate at which members leave for good, with their money and their jobs. Unlike after a shock's \"leave\", their demand no longer counts.");
    private static final Key<Double> ADMITTED =
            Key.withDefault("admitted", ProbabilitySchema.share(), "1", "Share of the members that a steward admits.");
    private static final Key<Buys> BUYS = Key.optional(
            "buys",
            ObjectSchema.of(
                    "demand",
                    List.of(
                            PER_DAY,
                            HOURS,
                            WIDTH,
                            SIZE,
                            AVOIDS,
                            Habits.MOVES,
                            Habits.RETRIES,
                            Habits.CHECKPOINT,
                            Habits.WAITS,
                            Habits.OWN_USE),
                    fields -> new Buys(
                            fields.get(PER_DAY),
                            fields.get(HOURS),
                            fields.get(WIDTH),
                            fields.get(SIZE),
                            fields.get(AVOIDS),
                            Habits.bind(fields))),
            "no jobs",
            "The jobs of each member.");
    private static final Key<Sells> SELLS = Key.optional(
            "sells",
            ObjectSchema.of(
                    "an offer",
                    List.of(PRICE, SPREAD, MACHINES, ENOUGH, ENOUGH_HOURS, AVAILABLE, BREAKS, DataCentre.KEY),
                    fields -> new Sells(
                            fields.get(PRICE),
                            fields.get(SPREAD),
                            fields.get(MACHINES).intValue(),
                            Objects.requireNonNullElse(fields.find(ENOUGH), Long.MAX_VALUE),
                            fields.find(ENOUGH_HOURS),
                            fields.get(AVAILABLE),
                            fields.get(BREAKS),
                            fields.find(DataCentre.KEY))),
            "no VMs",
            "What each member offers.");
    private static final Key<TraderSpec> DECIDES = Key.withDefault(
            "decides", TraderKinds.UNION, "{type: node}", "The trader that makes each member's decisions.");

    static final SchemaNode<GroupSpec> SCHEMA = ObjectSchema.of(
            "a group",
            List.of(NAME, COUNT, BALANCE, GROWS_TO, LEAVES, ADMITTED, BUYS, SELLS, DECIDES),
            GroupSpec::bind);

    private static GroupSpec bind(Fields fields) {
        GroupSpec group = new GroupSpec(
                fields.get(NAME),
                fields.get(COUNT).intValue(),
                fields.get(BALANCE),
                fields.find(GROWS_TO),
                fields.get(LEAVES),
                fields.get(ADMITTED),
                fields.find(BUYS),
                fields.find(SELLS),
                Plugged.of(fields, DECIDES));
        if (group.buys == null && group.sells == null && !group.isAttacker()) {
            fields.problem(
                    NAME,
                    "the group \"" + group.name + "\" neither buys nor sells",
                    "add \"buys: {per_day: 0.1, hours: 4}\" or \"sells: {price: 2 cr}\"");
        }
        if (group.finalSize() < group.count) {
            fields.problem(
                    GROWS_TO,
                    "the group \"" + group.name + "\" cannot grow from " + group.count + " to " + group.growsTo,
                    "to let it shrink, remove \"grows_to\" and set \"leaves_per_year\"");
        }
        if (group.sells != null && group.sells.enoughHours() != null && group.sells.enoughMicros() < Long.MAX_VALUE) {
            fields.problem(SELLS, "\"enough\" and \"enough_hours\" both say when to stop selling", "remove one");
        }
        if (group.dataCentre() != null && group.isAttacker()) {
            fields.problem(
                    SELLS,
                    "attackers do not use the exchange, so their data centre has no revenue",
                    "remove \"data_centre\"");
        }
        return group;
    }

    boolean isAttacker() {
        return trader.spec().attackDay() >= 0;
    }

    @Nullable
    DataCentre dataCentre() {
        return sells == null ? null : sells.dataCentre();
    }

    boolean isNode() {
        return trader.spec().isNode();
    }

    Habits habits() {
        return buys == null ? Habits.PLAIN : buys.habits();
    }

    int finalSize() {
        return growsTo == null ? count : growsTo.intValue();
    }

    /** The size up to which candidates arrive on a day. */
    long plannedSize(int day, int days) {
        if (day == 0) {
            return count;
        }
        return growsTo == null ? 0 : Math.round(count * StrictMath.pow((double) growsTo / count, day / (days - 1.0)));
    }
}
