package io.omerta.scenarios.mutate;

import io.omerta.scenarios.model.Attack;
import io.omerta.scenarios.model.Scenario;
import java.util.List;

/**
 * A variant with all defences on. Only these can notice a mutant: a control that stops succeeding shows no loss.
 *
 * @param whole name of the scenario that it is a variant of
 * @param variant its own name; "" if the scenario has no variants
 */
record Defended(String whole, String variant, Scenario scenario) {
    static List<Defended> of(Scenario scenario) {
        if (scenario.variants().isEmpty()) {
            return isControl(scenario) ? List.of() : List.of(new Defended(scenario.name(), "", scenario));
        }
        return scenario.variants().stream()
                .filter(variant -> !isControl(variant.scenario()))
                .map(variant -> new Defended(scenario.name(), variant.name(), variant.scenario()))
                .toList();
    }

    /** The scenario of a variant knows one control at most: itself. */
    private static boolean isControl(Scenario variant) {
        Attack attack = variant.attack();
        return attack != null && !attack.controls().isEmpty();
    }

    String name() {
        return variant.isEmpty() ? whole : whole + "/" + variant;
    }
}
