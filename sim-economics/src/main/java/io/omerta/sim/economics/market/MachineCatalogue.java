package io.omerta.sim.economics.market;

import io.omerta.sim.economics.market.MachineClass.OperatorCosts;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.NamedFile;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.Shares;
import io.omerta.sim.schema.SourcedFile;
import io.omerta.sim.schema.TextSchema;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Declares files of classes of machine: what they cost whom, and who needs and owns them. */
public final class MachineCatalogue {
    private static final int MOST = 50;

    private static final Key<String> KEY =
            Key.required("key", TextSchema.key("an identifier", "a100"), "Identifier, unique in the file.");
    private static final Key<String> NAME = Key.required("name", TextSchema.free("a name", "A100"), "Display name.");
    private static final Key<Long> PRICE =
            Key.required("price", QuantitySchema.moneyAtLeast(1), "Reference price of an hour.");
    private static final Key<Long> CAPITAL =
            Key.required("capital", QuantitySchema.moneyAtLeast(0), "Capital cost per hour, used or not.");
    private static final Key<Long> USED =
            Key.required("used", QuantitySchema.moneyAtLeast(0), "Running cost of a used hour.");
    private static final Key<Long> IDLE =
            Key.required("idle", QuantitySchema.moneyAtLeast(0), "Running cost of an idle hour.");
    private static final Key<OperatorCosts> DATACENTRE = Key.required(
            "datacentre",
            ObjectSchema.of(
                    "costs",
                    List.of(CAPITAL, USED, IDLE),
                    fields -> new OperatorCosts(fields.get(CAPITAL), fields.get(USED), fields.get(IDLE))),
            "A data centre's costs for one computer.");
    private static final Key<Long> HOME = Key.required(
            "home",
            QuantitySchema.moneyAtLeast(0),
            "Cost of a used hour to a volunteer, who already owns the computer.");
    private static final Key<Double> DEMAND_SHARE =
            Key.required("demand_share", ProbabilitySchema.share(), "Share of consumers that need this class.");
    private static final Key<Double> HOME_SHARE =
            Key.required("home_share", ProbabilitySchema.share(), "Share of volunteers that own one.");

    private static final SchemaNode<MachineClass> ONE = ObjectSchema.of(
            "a hardware class",
            List.of(KEY, NAME, PRICE, DATACENTRE, HOME, DEMAND_SHARE, HOME_SHARE),
            fields -> new MachineClass(
                    fields.get(KEY),
                    fields.get(NAME),
                    fields.get(PRICE),
                    fields.get(DATACENTRE),
                    fields.get(HOME),
                    fields.get(DEMAND_SHARE),
                    fields.get(HOME_SHARE)));
    private static final Key<List<MachineClass>> CLASSES =
            Key.required("classes", new ListSchema<>("hardware classes", ONE, 1, MOST), "The hardware classes.");

    public static final NamedFile<List<MachineClass>> FILE = new NamedFile<>(
            "hardware catalogue",
            "machines",
            List.of("gpu-rental-2026", "omerta", "published-cloud"),
            SourcedFile.of("a hardware catalogue", List.of(CLASSES), fields -> fields.get(CLASSES))
                    .checking(MachineCatalogue::check));

    /** The only class of a catalogue, for studies of one. */
    public static final SchemaNode<MachineClass> ONLY_ONE = FILE.reference().refine((classes, node, reading) -> {
        if (classes.size() == 1) {
            return classes.get(0);
        }
        reading.problem(
                node.span(),
                reading.label() + " must have one hardware class; this catalogue has " + classes.size(),
                "\"published-cloud\" has one");
        return null;
    });

    private MachineCatalogue() {}

    private static void check(Fields fields) {
        List<MachineClass> classes = fields.find(CLASSES);
        if (classes == null) {
            return;
        }
        Set<String> keys = new LinkedHashSet<>();
        for (MachineClass one : classes) {
            if (!keys.add(one.key())) {
                fields.problem(CLASSES, "duplicate hardware class \"" + one.key() + "\"", "");
            }
        }
        Shares.check(
                classes.stream().map(MachineClass::demandShare).toList(),
                fields.span(CLASSES),
                "the demand shares of classes",
                fields.reading());
        Shares.check(
                classes.stream().map(MachineClass::homeShare).toList(),
                fields.span(CLASSES),
                "the home shares of classes",
                fields.reading());
    }
}
