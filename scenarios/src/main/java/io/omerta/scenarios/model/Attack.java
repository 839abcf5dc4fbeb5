package io.omerta.scenarios.model;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * An attack that a scenario carries out, and how to tell whether it was carried out and whether it was resisted.
 *
 * @param id of the catalogue, such as "A9"
 * @param attacker who attacks, with which means
 * @param idea how the attack goes
 * @param defence what stops it, and why
 * @param happened what must hold of every variant: else there was no attack, and nothing is known of it
 * @param resisted what must hold of every variant that is no control; of a control at least one must not
 * @param controls variants that lack a defence; in the scenario of a variant, that variant if it is one
 * @param measures metrics to show of all attacks side by side, by what they are, such as "return"
 * @param retired why it does not apply any more, or "" if it does
 */
@API(status = API.Status.STABLE)
public record Attack(
        String id,
        String attacker,
        String idea,
        String defence,
        List<Claim> happened,
        List<Claim> resisted,
        List<Control> controls,
        Map<String, String> measures,
        String retired) {
    public Attack {
        happened = List.copyOf(happened);
        resisted = List.copyOf(resisted);
        controls = List.copyOf(controls);
        measures = Collections.unmodifiableMap(new LinkedHashMap<>(measures));
    }

    /** A statement about an attack. */
    public sealed interface Claim {
        /** Unique in the attack. */
        String id();
    }

    /** About a metric. */
    public record Measured(Expectation expectation) implements Claim {
        @Override
        public String id() {
            return expectation.id();
        }
    }

    /** That a property which every run is checked for was not violated. */
    public record Property(String id) implements Claim {}

    /**
     * A variant that shows what a defence is good for.
     *
     * @param variant its name
     * @param without the defences that are off in it; at least one
     */
    public record Control(String variant, List<String> without) {
        public Control {
            without = List.copyOf(without);
        }
    }

    /** What a variant is a control of, or null if all defences are on in it. */
    public @Nullable Control control(String variant) {
        return controls.stream()
                .filter(control -> control.variant().equals(variant))
                .findFirst()
                .orElse(null);
    }

    /** The attack as the scenario of one of its variants has it. */
    public Attack in(String variant) {
        Control control = control(variant);
        return new Attack(
                id,
                attacker,
                idea,
                defence,
                happened,
                resisted,
                control == null ? List.of() : List.of(control),
                measures,
                retired);
    }

    /** Whether it is left out where all attacks are run. */
    public boolean isRetired() {
        return !retired.isEmpty();
    }
}
