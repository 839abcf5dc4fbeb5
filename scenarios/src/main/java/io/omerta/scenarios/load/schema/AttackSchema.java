package io.omerta.scenarios.load.schema;

import io.omerta.scenarios.model.Attack;
import io.omerta.scenarios.model.Attack.Claim;
import io.omerta.scenarios.model.Attack.Control;
import io.omerta.sim.schema.EitherSchema;
import io.omerta.sim.schema.EitherSchema.Form;
import io.omerta.sim.schema.EitherSchema.Shape;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.MapSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Declares attacks. */
public final class AttackSchema {
    private static final SchemaNode<String> DEFENCE_NAME =
            new TextSchema("the name of a defence", "[a-z0-9]+(-[a-z0-9]+)*", "distinct-signers", null);

    private static final Key<String> VARIANT = Key.required(
            "variant", TextSchema.reference(Names.Kind.VARIANT, "no-quorum"), "The variant that lacks a defence.");
    private static final Key<List<String>> WITHOUT = Key.required(
            "without",
            new EitherSchema<List<String>>(List.of(
                    new Form<>(Shape.TEXT, DEFENCE_NAME.map(List::of)),
                    new Form<>(Shape.LIST, new ListSchema<>("names of defences", DEFENCE_NAME, 1, 20)))),
            "The defence or defences that it disables.");

    private static final Key<String> ID = Key.required(
            "id",
            new TextSchema("an attack id", "[A-Z][A-Za-z0-9-]{0,19}", "A9", null),
            "Name of the attack; a suite shows its results under it.");
    private static final Key<String> ATTACKER = Key.required(
            "attacker", TextSchema.free("text", "one witness of five"), "The attacker and its capabilities.");
    private static final Key<String> IDEA =
            Key.required("idea", TextSchema.free("text", "It votes five times."), "How the attack works.");
    private static final Key<String> DEFENCE = Key.required(
            "defence", TextSchema.free("text", "Votes count by signer."), "What stops the attack, and why.");
    private static final Key<List<Claim>> HAPPENED = Key.required(
            "happened",
            claims(),
            "Conditions that show that the attack took place, in every variant including controls. If"
                    + " one fails, the result is inconclusive.");
    private static final Key<List<Claim>> RESISTED = Key.required(
            "resisted",
            claims(),
            "Conditions that must hold in every defended variant. Each control must violate at least"
                    + " one, to show that the check can fail.");
    private static final Key<List<Control>> CONTROLS = Key.withDefault(
            "controls",
            new ListSchema<>(
                    "controls",
                    ObjectSchema.of(
                            "a control",
                            List.of(VARIANT, WITHOUT),
                            fields -> new Control(fields.get(VARIANT), fields.get(WITHOUT))),
                    0,
                    100),
            "[]",
            "Variants with a defence off, in which the attack must succeed.");
    private static final Key<Map<String, String>> MEASURES = Key.optional(
            "measures",
            new MapSchema<>(Names.Kind.MEASURE, "return", ExpectationSchema.METRIC_NAME),
            "none",
            "Metrics that a suite compares across attacks. It charts \"return\" (the attacker's gain)"
                    + " and \"detection\" (time until the attack is proved). A fall in \"break_even\" is a regression.");

    private static final Key<String> RETIRED = Key.withDefault(
            "retired",
            TextSchema.free("text", "Nothing is drawn any more."),
            "\"\"",
            "Why the attack no longer applies. A suite skips it and lists this reason; \"--only\" still runs it.");

    public static final SchemaNode<Attack> ROOT = ObjectSchema.of(
                    "an attack",
                    List.of(ID, ATTACKER, IDEA, DEFENCE, HAPPENED, RESISTED, CONTROLS, MEASURES, RETIRED),
                    AttackSchema::bind)
            .checking(AttackSchema::check);

    private AttackSchema() {}

    private static SchemaNode<List<Claim>> claims() {
        return new ListSchema<>("statements", ExpectationSchema.CLAIM, 1, 100);
    }

    private static void check(Fields fields) {
        Set<String> ids = new HashSet<>();
        Stream.of(HAPPENED, RESISTED).forEach(key -> {
            List<Claim> claims = fields.find(key);
            for (Claim claim : claims == null ? List.<Claim>of() : claims) {
                if (!ids.add(claim.id())) {
                    fields.problem(key, "two statements about the attack have the id \"" + claim.id() + "\"", "");
                }
            }
        });
        List<Control> controls = fields.find(CONTROLS);
        Set<String> variants = new HashSet<>();
        for (Control control : controls == null ? List.<Control>of() : controls) {
            if (!variants.add(control.variant())) {
                fields.problem(
                        CONTROLS,
                        "two controls are the variant \"" + control.variant() + "\"",
                        "name all defences that are off in it in one list");
            }
        }
    }

    private static Attack bind(Fields fields) {
        Map<String, String> measures = fields.find(MEASURES);
        return new Attack(
                fields.get(ID),
                fields.get(ATTACKER),
                fields.get(IDEA),
                fields.get(DEFENCE),
                fields.get(HAPPENED),
                fields.get(RESISTED),
                fields.get(CONTROLS),
                measures == null ? Map.of() : measures,
                fields.get(RETIRED).strip());
    }
}
