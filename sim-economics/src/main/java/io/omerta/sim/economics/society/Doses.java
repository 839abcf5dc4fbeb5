package io.omerta.sim.economics.society;

import java.util.List;

/**
 * In what the attackers of a script differ from each other, so that one run shows how the outcome depends on it.
 *
 * @param label what it is
 * @param unit of it, or ""
 * @param values ascending, at least two
 * @param response what is looked at
 */
public record Doses(String label, String unit, List<Double> values, Response response) {
    /** What depends on the dose. */
    public enum Response {
        /** What an attacker gains beyond honest use of its machine. */
        RETURN,
        /** The part of their trust that victims lose. */
        LOST_TRUST
    }

    public Doses {
        values = List.copyOf(values);
        if (values.size() < 2) {
            throw new IllegalArgumentException("a dose-response curve needs at least two values, not " + values);
        }
    }
}
