package io.omerta.sim.economics.nodes;

import io.omerta.sim.economics.nodes.api.Days;
import io.omerta.sim.economics.study.Episode;
import io.omerta.sim.economics.study.Settings;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.SchemaNode;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A dated change to the economy. The keys below document the components.
 *
 * @param until the day after its last, or {@link Episode#THE_END}
 */
record Shock(
        int day,
        int until,
        @Nullable String group,
        double demand,
        double cloudPrice,
        double energyPrice,
        double leave,
        boolean spendAll,
        int stewardsSilent,
        int witnessesSilent,
        int stewardAdmits) {
    private static final NumberSchema FACTOR = new NumberSchema(new Range(0, true, 100, true));

    private static final Key<Integer> AT = Key.required("at", Days.atLeast(0), "When it begins, in whole days.");
    private static final Key<Integer> FOR =
            Key.optional("for", Days.atLeast(1), "to the end", "How long it lasts, in whole days.");
    private static final Key<String> GROUP =
            Key.optional("group", GroupSpec.NAMED, "all groups", "The group that it concerns.");
    private static final Key<Double> DEMAND =
            Key.optional("demand", FACTOR, "unchanged", "Factor on the rate of jobs.");
    private static final Key<Double> CLOUD =
            Key.optional("cloud_price", FACTOR, "unchanged", "Factor on the cloud's list price.");
    private static final Key<Double> ENERGY =
            Key.optional("energy_price", FACTOR, "unchanged", "Factor on members' cost of energy.");
    private static final Key<Double> LEAVE = Key.optional(
            "leave",
            ProbabilitySchema.share(),
            "nobody",
            "Share of the members that quit for good. Unlike with \"leaves_per_year\", their jobs still count as unserved demand (trade.outside), until they would have left anyway.");
    private static final Key<Boolean> SPEND = Key.optional(
            "spend_all",
            new BooleanSchema(),
            "false",
            "Whether members stop selling and rent VMs beyond their needs while their money lasts.");
    private static final Key<Long> SILENT =
            Key.optional("stewards_silent", new IntegerSchema(0, 1), "none", "1 takes the steward offline.");
    private static final Key<Long> WITNESSES = Key.optional(
            "witnesses_silent",
            new IntegerSchema(0, 6),
            "none",
            "How many of the witnesses besides the steward fall silent. Unless the steward is silent too, its owner replaces them after 14 days.");
    private static final Key<Long> ADMITS = Key.optional(
            "steward_admits",
            new IntegerSchema(0, 3_650),
            "none",
            "How many identities of its own the steward admits in a year, the first at once. Their grants go to the members of \"group\".");

    static final SchemaNode<Shock> SCHEMA = ObjectSchema.of(
            "a shock",
            List.of(AT, FOR, GROUP, DEMAND, CLOUD, ENERGY, LEAVE, SPEND, SILENT, WITNESSES, ADMITS),
            Shock::bind);

    private static Shock bind(Fields fields) {
        boolean lasts = Stream.of(DEMAND, CLOUD, ENERGY, SPEND, SILENT, WITNESSES, ADMITS)
                .anyMatch(fields::isGiven);
        if (!lasts && !fields.isGiven(LEAVE)) {
            fields.problem(
                    AT,
                    "this shock changes nothing",
                    "add demand, cloud_price, energy_price, leave, spend_all, stewards_silent, witnesses_silent or steward_admits");
        } else if (!lasts && fields.isGiven(FOR)) {
            fields.problem(FOR, "leaving happens once and has no duration", "remove \"for\"");
        }
        if (fields.isGiven(GROUP) && (fields.isGiven(CLOUD) || fields.isGiven(SILENT))) {
            fields.problem(
                    GROUP,
                    "cloud_price and stewards_silent concern all groups",
                    "put them in a shock without \"group\"");
        }
        if (fields.isGiven(GROUP) && fields.isGiven(WITNESSES)) {
            fields.problem(GROUP, "witnesses_silent concerns all groups", "put it in a shock without \"group\"");
        }
        if (fields.isGiven(ADMITS) && !fields.isGiven(GROUP)) {
            fields.problem(ADMITS, "nobody receives the grants of the steward's identities", "add \"group: NAME\"");
        }
        int day = fields.get(AT);
        int openEnd = lasts ? Episode.THE_END : day + 1;
        return new Shock(
                day,
                fields.isGiven(FOR) ? day + fields.get(FOR) : openEnd,
                fields.find(GROUP),
                or(fields, DEMAND, 1.0),
                or(fields, CLOUD, 1.0),
                or(fields, ENERGY, 1.0),
                or(fields, LEAVE, 0.0),
                or(fields, SPEND, false),
                or(fields, SILENT, 0L).intValue(),
                or(fields, WITNESSES, 0L).intValue(),
                or(fields, ADMITS, 0L).intValue());
    }

    private static <T> T or(Fields fields, Key<T> key, T absent) {
        return fields.isGiven(key) ? fields.get(key) : absent;
    }

    boolean lastsOn(int today) {
        return today >= day && today < until;
    }

    /** How many identities of its own the steward admits on a day on which the shock lasts. */
    long stewardAdmitsOn(int today) {
        return admittedIn(today - day + 1) - admittedIn(today - day);
    }

    private long admittedIn(long days) {
        return (days * stewardAdmits + Population.YEAR_DAYS - 1) / Population.YEAR_DAYS;
    }

    boolean concerns(GroupSpec other) {
        return group == null || group.equals(other.name());
    }

    /** How charts mark it; empty if it changes nothing. */
    String label() {
        String changes = Stream.of(
                        demand == 1 ? "" : "demand × " + Settings.text(demand),
                        cloudPrice == 1 ? "" : "cloud price × " + Settings.text(cloudPrice),
                        energyPrice == 1 ? "" : "energy price × " + Settings.text(energyPrice),
                        leave == 0 ? "" : Math.round(100 * leave) + " % leave",
                        spendAll ? "spend all" : "",
                        stewardsSilent == 0 ? "" : "stewards silent",
                        witnessesSilent == 0 ? "" : "witnesses silent",
                        stewardAdmits == 0 ? "" : "steward admits itself")
                .filter(change -> !change.isEmpty())
                .collect(Collectors.joining(", "));
        return group == null || changes.isEmpty() ? changes : group + ": " + changes;
    }
}
