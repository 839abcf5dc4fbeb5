package io.omerta.scenarios.load;

import io.omerta.scenarios.load.override.Change;
import io.omerta.scenarios.load.override.Place;
import io.omerta.scenarios.model.DottedKeys;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Resolved;
import io.omerta.sim.schema.text.YamlNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Makes the {@linkplain ScenarioRules#synonyms keys that set the same value} behave as one key. */
final class Synonyms {
    private static final List<List<Place>> GROUPS = ScenarioRules.ALL.stream()
            .flatMap(rules -> rules.synonyms().stream())
            .map(group -> group.stream().map(Place::of).toList())
            .toList();

    private Synonyms() {}

    /** The tree after a change, which replaces a value under whichever key it stood. */
    static YamlNode apply(Change change, YamlNode tree, Problems problems) {
        YamlNode changed = change.apply(tree, problems);
        for (List<Place> group : inUse(changed)) {
            if (givenIn(changed, group).stream().anyMatch(place -> isSetBy(change, place))) {
                for (Place other : group) {
                    changed = isSetBy(change, other) ? changed : other.removed(changed);
                }
            }
        }
        return changed;
    }

    /** Refuses a value that stands under two keys. */
    static void check(YamlNode tree, Problems problems) {
        for (List<Place> group : inUse(tree)) {
            for (Place other : group.subList(1, group.size())) {
                YamlNode value = other.in(tree);
                if (value != null) {
                    problems.add(
                            value.span(),
                            other + " and " + group.getFirst() + " set the same value",
                            "remove one of the two");
                }
            }
        }
    }

    /** Without the defaults of keys whose value is given under another one: they do not hold. */
    static SchemaNode.Bound<Fields> once(YamlNode tree, SchemaNode.Bound<Fields> bound) {
        Resolved resolved = bound.resolved();
        for (List<Place> group : inUse(tree)) {
            for (Place other : group.subList(1, group.size())) {
                resolved = without(resolved, other.steps());
            }
        }
        return new SchemaNode.Bound<>(bound.value(), resolved);
    }

    private static List<List<Place>> inUse(YamlNode tree) {
        return GROUPS.stream()
                .filter(group -> group.getFirst().in(tree) != null)
                .toList();
    }

    private static List<Place> givenIn(YamlNode tree, List<Place> group) {
        return group.stream().filter(place -> place.in(tree) != null).toList();
    }

    private static boolean isSetBy(Change change, Place place) {
        return DottedKeys.isWithin(place.toString(), change.key());
    }

    private static Resolved without(Resolved node, List<Object> steps) {
        if (!(node instanceof Resolved.Fields object)) {
            return node;
        }
        Map<String, Resolved> fields = new LinkedHashMap<>(object.fields());
        fields.computeIfPresent(
                (String) steps.getFirst(),
                (key, inner) -> steps.size() == 1 ? null : without(inner, steps.subList(1, steps.size())));
        return new Resolved.Fields(fields);
    }
}
