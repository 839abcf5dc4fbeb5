package io.omerta.scenarios.load.session;

import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.fault.SelectorSchema;
import io.omerta.sim.network.workload.MembersSpec;
import io.omerta.sim.network.workload.MembersSpec.Join;
import io.omerta.sim.network.workload.MembersSpec.OfficeHours;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.TextSchema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Declares the keys of {@code workload.metered} that describe the members of a network. */
final class MembersSchema {
    private static final QuantitySchema TIME_OF_DAY = new QuantitySchema(Dimension.DURATION, 0, VirtualTime.DAY, false);

    static final Key<NodeSelector> FOUNDERS = Key.optional(
            "founders",
            SelectorSchema.NODES,
            "an established network, whose members trust each other for \"dealt\"",
            "Nodes that create the network when the run starts. Only they have a balance, and they trust each other."
                    + " All others join: at once, or as \"joins\" says.");

    private static final Key<NodeSelector> NODES =
            Key.required("nodes", SelectorSchema.NODES, "Which nodes; the first entry that selects a node applies.");
    private static final Key<Long> AT =
            Key.withDefault("at", QuantitySchema.durationAtLeast(0), "0 s", "When they first start.");
    private static final Key<String> INVITER = Key.optional(
            "inviter",
            TextSchema.reference(Names.Kind.NODE, "node_0"),
            "the first of the original members",
            "Whose invite they use.");
    static final Key<List<Join>> JOINS = Key.withDefault(
            "joins",
            new ListSchema<>(
                    "newcomers",
                    ObjectSchema.of(
                            "newcomers",
                            List.of(NODES, AT, INVITER),
                            fields -> new Join(fields.get(NODES), fields.get(AT), fields.find(INVITER))),
                    0,
                    10_000),
            "[]",
            "Nodes that join without money. Like live nodes they trust their inviter and founders, three in all.");

    private static final Key<Long> FROM =
            Key.withDefault("from", TIME_OF_DAY, "9 h", "Time of day at which they resume.");
    private static final Key<Long> UNTIL = Key.withDefault(
            "until",
            TIME_OF_DAY,
            "17 h",
            "Time of day at which they suspend; on the next day unless it is after \"from\".");
    private static final Key<Long> DAYS = Key.withDefault(
            "days", new IntegerSchema(1, 7), "5", "Working days of a week, from Monday on; 7 for no weekend.");
    static final Key<List<OfficeHours>> OFFICE_HOURS = Key.withDefault(
            "office_hours",
            new ListSchema<>(
                    "offices",
                    ObjectSchema.of(
                            "office hours",
                            List.of(NODES, FROM, UNTIL, DAYS),
                            fields -> new OfficeHours(
                                    fields.get(NODES),
                                    fields.get(FROM),
                                    fields.get(UNTIL),
                                    fields.get(DAYS).intValue())),
                    0,
                    1_000),
            "[]",
            "Nodes that are suspended outside common hours; overrides \"laptops\". A run starts on Monday at 00:00.");

    static final Key<NodeSelector> LISTED = Key.optional(
            "listed",
            SelectorSchema.NODES,
            "all but strangers and faulty nodes",
            "Nodes on the member list, which every node holds from the start. The steward and the witnesses are always listed.");

    private MembersSchema() {}

    /** Checks the nodes that are listed by id; rules such as {@code all} skip founders and inviters. */
    static void check(Fields fields) {
        NodeSelector founders = fields.find(FOUNDERS);
        int nodes = fields.reading().names().nodes();
        if (founders instanceof NodeSelector.Fraction part && nodes > 0 && part.of(nodes) == 0) {
            fields.problem(FOUNDERS, "the network has no founder", "name at least one, such as [node_0]");
        }
        List<Join> joins = Objects.requireNonNullElse(fields.find(JOINS), List.of());
        Map<String, Join> byId = new LinkedHashMap<>();
        joins.forEach(join -> ids(join.nodes()).forEach(id -> byId.putIfAbsent(id, join)));
        if (!fields.isGiven(FOUNDERS)
                && (byId.size() == nodes
                        || joins.stream()
                                .anyMatch(
                                        join -> join.nodes() instanceof NodeSelector.All && join.inviter() == null))) {
            fields.problem(JOINS, "all nodes join later, so none can invite them", "add \"founders: [node_0]\"");
        }
        ids(founders).stream()
                .filter(byId::containsKey)
                .forEach(id ->
                        fields.problem(JOINS, id + " is a founder and cannot join", "remove it from one of the two"));
        for (Join join : joins) {
            if (!hasMemberAsInviter(join, byId)) {
                fields.problem(
                        JOINS,
                        join.inviter() + " invites before it is a member itself",
                        "name another inviter, or let it join earlier");
            }
        }
    }

    private static boolean hasMemberAsInviter(Join join, Map<String, Join> byId) {
        Join guest = join;
        for (int steps = 0; steps <= byId.size(); steps++) {
            Join host = byId.get(guest.inviter());
            if (host == null || host.atNanos() != guest.atNanos()) {
                return host == null || host.atNanos() < guest.atNanos();
            }
            guest = host;
        }
        return false; // they invite each other
    }

    private static List<String> ids(@Nullable NodeSelector selector) {
        return selector instanceof NodeSelector.Ids listed ? listed.ids() : List.of();
    }

    static MembersSpec bind(Fields fields) {
        return new MembersSpec(fields.find(FOUNDERS), fields.get(JOINS), fields.get(OFFICE_HOURS), fields.find(LISTED));
    }
}
