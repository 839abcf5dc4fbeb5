package io.omerta.scenarios.load.schema;

import io.omerta.scenarios.model.Sensitivity.Factor;
import io.omerta.scenarios.model.Sweep;
import io.omerta.sim.schema.text.Span;
import java.util.List;
import java.util.Objects;

/**
 * A setting that varies, as sweeps, sensitivity analyses, searches, swarms and adversaries declare it.
 *
 * @param factor its range, or its values
 * @param span where its key is written: problems that its values cause are shown there
 */
public record Setting(Factor factor, Span span) {
    public String key() {
        return factor.key();
    }

    /** Whether it takes every value between its ends. */
    public boolean isRange() {
        return factor.choices() == null;
    }

    /** Its values; not of a range. */
    public Sweep.Axis axis() {
        return Objects.requireNonNull(factor.choices());
    }

    /** Its own key, and those that change with it. */
    public List<String> keys() {
        return isRange() ? List.of(key()) : axis().keys();
    }
}
