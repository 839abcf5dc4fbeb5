package io.omerta.scenarios.load;

import io.omerta.scenarios.load.schema.Setting;
import io.omerta.scenarios.load.schema.SettingSchema;
import io.omerta.scenarios.model.ScenarioFolder;
import io.omerta.scenarios.model.Sweep;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import java.util.ArrayList;
import java.util.List;

/** Declares swarms. */
final class SwarmSchema {
    /** A swarm as declared. */
    record Draft(List<String> omit, List<Setting> settings, Span span) {
        List<Sweep.Axis> vary() {
            return settings.stream().map(Setting::axis).toList();
        }

        DrawnScenarios of(String text, ScenarioFolder folder) {
            return new DrawnScenarios(ScenarioDraft.of(text, folder).without(ScenarioSchema.SWARM_KEY), omit, vary());
        }

        /** The scenario with each option alone, to see that it is one. */
        List<ScenarioSchema.VariantDraft> alone() {
            List<ScenarioSchema.VariantDraft> all = new ArrayList<>();
            for (String list : omit) {
                YamlNode.Entry nothing = new YamlNode.Entry(list, span, new YamlNode.Sequence(span, List.of()));
                all.add(new ScenarioSchema.VariantDraft(
                        "without " + list, span, new YamlNode.Mapping(span, List.of(nothing))));
            }
            settings.forEach(axis -> all.addAll(SweepPoints.grid(List.of(axis), span)));
            return all;
        }
    }

    private static final Key<List<String>> OMIT = Key.withDefault(
            "omit",
            new ListSchema<>("dotted keys of lists", TextSchema.free("a dotted key", "faults"), 0, 100),
            "[]",
            "Lists whose elements, such as faults, are each omitted from half of the replications.");
    private static final Key<List<Setting>> VARY = Key.withDefault(
            "vary",
            new ListSchema<>("settings", SettingSchema.AXIS, 0, 100),
            "[]",
            "Settings for which each replication draws one value.");

    static final SchemaNode<Draft> SCHEMA = ObjectSchema.of(
                    "a swarm",
                    List.of(OMIT, VARY),
                    fields -> new Draft(fields.get(OMIT), fields.get(VARY), fields.span()))
            .checking(fields -> SettingSchema.checkEachOnce(fields, fields.find(VARY)));

    private SwarmSchema() {}
}
