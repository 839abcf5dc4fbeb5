package io.omerta.scenarios.load;

import io.omerta.scenarios.load.schema.Setting;
import io.omerta.scenarios.load.schema.SettingSchema;
import io.omerta.scenarios.model.Sensitivity.Factor;
import io.omerta.sim.network.fault.FaultKinds;
import io.omerta.sim.network.fault.NodeList;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.EitherSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.MapSchema;
import io.omerta.sim.schema.NamedFiles;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.text.NearestMatch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Declares what an attacker may do to a scenario. */
final class AdversarySchema {
    private static final IntegerSchema COUNT = new IntegerSchema(1, 20);

    /** The fuzzer's names for special cases of a crash and of a clock fault. */
    private static final List<String> SPECIAL_KINDS = List.of("crash-stop", "disk-loss", "drift");

    private static final Key<String> BRIEFING = Key.optional(
            "briefing",
            TextSchema.free("the path of a text file", "raft.md")
                    .refine((path, node, reading) -> reading.files()
                            .read(
                                    path,
                                    new NamedFiles.Wanted("briefing", "briefing", 1 << 18, ""),
                                    node.span(),
                                    reading)),
            "the model's source and settings",
            "A file that explains the protocol to a language model. Properties and moves are always added.");
    private static final Key<List<String>> CONTROLS = Key.optional(
            "controls",
            NodeList.of(0, 100),
            "any one node in sessions, otherwise none",
            "The nodes that may lie, in workloads that have such moves, as protocol and sessions do.");
    private static final Key<Map<String, Long>> FAULTS = Key.optional(
            "faults",
            new EitherSchema<Map<String, Long>>(List.of(
                    new EitherSchema.Form<>(
                            EitherSchema.Shape.TEXT,
                            ChoiceSchema.<Map<String, Long>>of("none", Collections.emptyMap())),
                    new EitherSchema.Form<>(EitherSchema.Shape.MAPPING, new MapSchema<>(null, "crash", COUNT)))),
            "the default kinds of \"omerta hunt\"",
            "The most faults of each kind in one run, counted per node. A kind is a fault type, crash-stop, disk-loss or drift.");
    private static final Key<Long> MAX_FAULTS = Key.optional(
            "max_faults", COUNT, "3, or as many as faults lists", "The most faults of all kinds together.");
    private static final Key<Long> HEAL_BY = Key.optional(
            "heal_by",
            QuantitySchema.durationAtLeast(1_000_000),
            "faults may last to the end",
            "When all added faults but crash-stop have ended.");
    private static final Key<List<String>> EXCEPT = Key.withDefault(
            "except",
            new ListSchema<>("properties", TextSchema.free("the id of a property", "no-pause"), 0, 100),
            "[]",
            "Properties whose violation does not count.");
    private static final Key<List<Setting>> VARY = Key.withDefault(
            "vary",
            new ListSchema<>("settings", SettingSchema.AXIS, 0, 100),
            "[]",
            "Settings from which \"omerta redteam --worlds\" draws its worlds, and that \"omerta hunt\" varies.");

    private static final double SERVED_SHARE = 0.75;
    private static final Key<Double> SERVED = Key.optional(
            "served_at_least",
            ProbabilitySchema.share(),
            "75 %",
            "In an economy, a plan wins if the honest members' last year has less than this share of the service that it has without an attack. With 0, no plan wins, and the search goes on to its limit.");

    static final SchemaNode<Adversary> ROOT = ObjectSchema.of(
                    "an adversary",
                    List.of(BRIEFING, CONTROLS, FAULTS, MAX_FAULTS, HEAL_BY, EXCEPT, VARY, SERVED),
                    fields -> new Adversary(
                            fields.find(BRIEFING),
                            fields.find(CONTROLS),
                            fields.find(FAULTS),
                            fields.find(MAX_FAULTS),
                            fields.find(HEAL_BY),
                            fields.get(EXCEPT),
                            fields.get(VARY).stream().map(Setting::axis).toList(),
                            Objects.requireNonNullElse(fields.find(SERVED), SERVED_SHARE)))
            .checking(fields -> SettingSchema.checkEachOnce(fields, fields.find(VARY)))
            .checking(AdversarySchema::checkKinds);

    static final Key<Adversary> KEY = Key.optional(
            Adversary.KEY,
            ROOT,
            "the defaults of \"omerta hunt\"",
            "What \"omerta redteam\" and \"omerta hunt\" may do to the scenario. Other commands ignore it.");

    private AdversarySchema() {}

    private static void checkKinds(Fields fields) {
        Map<String, Long> faults = fields.find(FAULTS);
        List<String> known = new ArrayList<>(
                ScenarioParts.kinds(FaultKinds.UNION.in(fields.reading().extensions()))
                        .keySet());
        known.addAll(SPECIAL_KINDS);
        for (String kind : faults == null ? List.<String>of() : faults.keySet()) {
            if (!known.contains(kind)) {
                fields.problem(FAULTS, "unknown kind of fault \"" + kind + "\"", NearestMatch.hint(kind, known));
            }
        }
    }

    /** Each value of {@code vary} as a variant of the scenario, to validate it. */
    static List<ScenarioSchema.VariantDraft> options(Fields scenario) {
        Adversary adversary = scenario.find(KEY);
        return adversary == null
                ? List.of()
                : new SwarmSchema.Draft(
                                List.of(),
                                adversary.vary().stream()
                                        .map(axis -> new Setting(Factor.of(axis), scenario.span(KEY)))
                                        .toList(),
                                scenario.span(KEY))
                        .alone();
    }
}
