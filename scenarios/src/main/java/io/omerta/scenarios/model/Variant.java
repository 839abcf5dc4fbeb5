package io.omerta.scenarios.model;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;

/**
 * The scenario with some values changed.
 *
 * @param name unique among the variants of a scenario
 * @param changes dotted key to the new value as YAML, in the order in which they are made
 * @param scenario the changed scenario, with the expectations that apply to it and no variants of its own
 * @param overridden the keys of {@code --set} whose values it takes away
 */
@API(status = API.Status.STABLE)
public record Variant(String name, Map<String, String> changes, Scenario scenario, List<String> overridden) {
    /** The key by which a text says that it is one variant of another scenario. */
    public static final String ALONE_KEY = "as_variant";

    public Variant {
        changes = Collections.unmodifiableMap(new LinkedHashMap<>(changes));
        overridden = List.copyOf(overridden);
    }

    /** One that takes away no value of the command line. */
    public Variant(String name, Map<String, String> changes, Scenario scenario) {
        this(name, changes, scenario, List.of());
    }

    /**
     * Its scenario for a run of this variant alone. The text of {@link #scenario()} has no name in it, so that equal variants have
     * equal texts; but it speaks of the other variants, and loads only if it says which one it is.
     */
    public Scenario alone() {
        return scenario.withText(named(scenario.resolvedYaml(), name));
    }

    /** The resolved text of a variant, with its name. */
    public static String named(String text, String name) {
        return text + ALONE_KEY + ": \"" + name + "\"\n";
    }

    /** The changes as arguments of --set. */
    public List<String> asOverrides() {
        return changes.entrySet().stream()
                .map(change -> change.getKey() + "=" + change.getValue())
                .toList();
    }
}
