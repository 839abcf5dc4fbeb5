package io.omerta.scenarios.load.session;

import io.omerta.protocol.rules.RuleSet;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.club.ClubSpec;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.fault.SelectorSchema;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;
import java.util.Objects;

/** Declares the club workload. */
final class ClubSchema {
    private static final Key<Long> MEMBERS = Key.withDefault(
            "fewest_members",
            new IntegerSchema(2, ClubSpec.MEMBERS_MAX),
            "3",
            "Size of the smallest club; the largest has network.nodes members.");
    private static final Key<Long> DAYS = Key.withDefault(
            "days",
            new IntegerSchema(4, 365),
            "8",
            "Days of trade and mishaps; a holiday may extend them. Three working days without either follow.");
    private static final Key<Long> OVERLAP = Key.withDefault(
            "overlap",
            new QuantitySchema(Dimension.DURATION, VirtualTime.MINUTE, 4 * VirtualTime.HOUR, false),
            "3 h",
            "Common hours of a working day that link two members. Such links connect every club.");
    private static final Key<Double> RENTALS = Key.withDefault(
            "rentals_per_day",
            new NumberSchema(new Range(0, false, 100, true)),
            "1.5",
            "Rentals that a member wants in a day, on average. It needs money and another member online.");
    private static final Key<Double> HOLIDAY = chance("holiday", "0.2", "a member is away for two to seven days");
    private static final Key<Double> LONG_HOLIDAY =
            chance("long_holiday", "0.015", "a member is away for two to three weeks");
    private static final Key<Double> DEPARTURE =
            chance("departure", "0.15", "a member leaves for good, if the others stay linked");
    private static final Key<Double> LOST_DISK =
            chance("lost_disk", "0.15", "a member loses its disk, and restores an old backup or only its keys");
    private static final Key<Double> POWER_CUT = chance("power_cut", "0.4", "all members restart at once");
    private static final Key<Double> EXPULSION =
            chance("expulsion", "0", "the steward wants to expel a member, if the others stay linked");
    private static final Key<Double> HANDOVER =
            chance("handover", "0", "the steward wants to hand the member list over to a member");
    private static final Key<Boolean> OWNERS_INTERVENE = Key.withDefault(
            "owners_intervene",
            new BooleanSchema(),
            "false",
            "Whether two clubs in three replace witnesses and stewards that are gone.");
    private static final Key<ClubSpec.FormerKeys> FORMER_KEYS = Key.withDefault(
            "former_keys_admit",
            ChoiceSchema.of(ClubSpec.FormerKeys.class),
            "listed",
            "Whom a network key lets in after an expulsion has replaced it. Nodes admit listed members; the other values are controls.");

    private static final Key<Double> SEPARATION = chance(
            "separation", "0", "up to half of the members are away, or cut off from the others, for 15 to 60 days");
    private static final Key<Double> STEWARD_DEPARTURE = chance(
            "steward_departure", "0", "the first steward leaves for good at any moment, if the others stay linked");
    private static final Key<Double> ROLLBACK = chance(
            "rollback",
            "0",
            "a member puts back a backup of its running node; most of both moments fall into a rental");
    private static final Key<Double> WRONG_CLOCK =
            chance("wrong_clock", "0", "a member's clock is off by 20 s to 30 d, for an hour to five days");
    private static final Key<ClubSpec.Hardships> HARDSHIPS = Key.optional(
            "hardships",
            ObjectSchema.of(
                    "hardships",
                    List.of(SEPARATION, STEWARD_DEPARTURE, ROLLBACK, WRONG_CLOCK),
                    fields -> new ClubSpec.Hardships(
                            fields.get(SEPARATION),
                            fields.get(STEWARD_DEPARTURE),
                            fields.get(ROLLBACK),
                            fields.get(WRONG_CLOCK))),
            "none",
            "Further mishaps.");

    private static final Key<Double> NEWCOMER_GRANT =
            chance("newcomer_grant", "0", "a newcomer is admitted with the founders' 100 cr, and so can be a witness");
    private static final ClubSpec.Ledger USUAL_LEDGER = new ClubSpec.Ledger(0, RuleSet.STANDARD, List.of());
    private static final Key<ClubSpec.Ledger> LEDGER = Key.optional(
            "ledger",
            ObjectSchema.of(
                    "ledger settings",
                    List.of(NEWCOMER_GRANT, LedgerSchema.MEMBER_TRUST, LedgerSchema.WITHOUT),
                    fields -> new ClubSpec.Ledger(
                            fields.get(NEWCOMER_GRANT), LedgerSchema.rules(fields), fields.get(LedgerSchema.WITHOUT))),
            "the defaults of its keys",
            "Settings for the ledger.");

    private static final Key<NodeSelector> FAULTY_NODES = Key.required(
            "nodes", SelectorSchema.NODES, "Which members. A count or fraction is drawn from those of each club.");
    private static final Key<Behaviour> BEHAVIOUR = Key.required(
            "behaviour", ChoiceSchema.among(ClubSpec.Faulty.BEHAVIOURS), "How they deviate from the protocol.");
    private static final Key<Long> AFTER = Key.withDefault(
            "after",
            new QuantitySchema(Dimension.DURATION, 0, 365 * VirtualTime.DAY, false),
            "2 d",
            "For how long each follows the protocol after it has joined.");

    private static final Key<List<ClubSpec.Faulty>> FAULTY = Key.withDefault(
            "faulty",
            new ListSchema<>(
                    "groups of members",
                    ObjectSchema.of(
                            "faulty members",
                            List.of(FAULTY_NODES, BEHAVIOUR, AFTER),
                            fields -> new ClubSpec.Faulty(
                                    fields.get(FAULTY_NODES), fields.get(BEHAVIOUR), fields.get(AFTER))),
                    0,
                    ClubSpec.MEMBERS_MAX),
            "[]",
            "Members that attack the club, and leave when its trade ends. The first group that has a member counts. One member that stays is always honest.");

    static final UnionSchema.Kind<ClubSpec> KIND = new UnionSchema.Kind<>(
            "club",
            "A club of full nodes, drawn for each replication from daily hours, holidays, departures and lost disks.",
            ObjectSchema.of(
                            "a club",
                            List.of(
                                    MEMBERS,
                                    DAYS,
                                    OVERLAP,
                                    RENTALS,
                                    HOLIDAY,
                                    LONG_HOLIDAY,
                                    DEPARTURE,
                                    LOST_DISK,
                                    POWER_CUT,
                                    EXPULSION,
                                    HANDOVER,
                                    OWNERS_INTERVENE,
                                    FORMER_KEYS,
                                    MeteredSchema.GRACE,
                                    MeteredSchema.WITHOUT,
                                    MeteredSchema.VERSION,
                                    ProtocolParameters.KEY,
                                    HARDSHIPS,
                                    LEDGER,
                                    FAULTY),
                            ClubSchema::bind)
                    .checking(ClubSchema::check));

    private ClubSchema() {}

    private static Key<Double> chance(String name, String usual, String event) {
        return Key.withDefault(name, ProbabilitySchema.share(), usual, "Probability that " + event + ".");
    }

    private static void check(Fields fields) {
        MeteredSchema.checkGrace(fields);

        int nodes = fields.reading().names().nodes();
        Long fewest = fields.find(MEMBERS);
        if (fewest != null && nodes > 0 && (nodes < fewest || nodes > ClubSpec.MEMBERS_MAX)) {
            fields.problem(
                    MEMBERS,
                    "a club has " + fewest + " to " + ClubSpec.MEMBERS_MAX + " members, but network.nodes is " + nodes,
                    "set network.nodes to the size of the largest club, such as " + Math.max(7, fewest));
        }
    }

    private static ClubSpec bind(Fields fields) {

        ClubSpec.Ledger ledger = Objects.requireNonNullElse(fields.find(LEDGER), USUAL_LEDGER);
        return new ClubSpec(
                fields.get(MEMBERS).intValue(),
                fields.get(DAYS).intValue(),
                (int) (fields.get(OVERLAP) / VirtualTime.MINUTE),
                fields.get(RENTALS),
                new ClubSpec.Mishaps(
                        fields.get(HOLIDAY),
                        fields.get(LONG_HOLIDAY),
                        fields.get(DEPARTURE),
                        fields.get(LOST_DISK),
                        fields.get(POWER_CUT),
                        fields.get(EXPULSION),
                        fields.get(HANDOVER)),
                fields.get(OWNERS_INTERVENE),
                fields.get(FORMER_KEYS),
                MeteredSchema.graceDays(fields),
                fields.get(MeteredSchema.WITHOUT),
                ProtocolParameters.compile(null, ProtocolParameters.given(fields), ProtocolChanges.TRANSACTIONS.size()),
                Objects.requireNonNullElse(fields.find(HARDSHIPS), ClubSpec.Hardships.NONE),
                new ClubSpec.Ledger(
                        ledger.newcomerGrant(), ledger.rules().with(RulesSchema.given(fields)), ledger.without()),
                fields.get(FAULTY));
    }
}
