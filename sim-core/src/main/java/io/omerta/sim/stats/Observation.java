package io.omerta.sim.stats;

import java.io.Serializable;

/**
 * What one replication measured of one quantity.
 *
 * @param name machine name, dotted lower case, such as "propagation.t50"
 * @param label name for people
 * @param unit unit symbol, such as "ms", or "" for a pure number
 * @param value the measurement in that unit; NaN where the replication observed nothing
 * @param unfinished of a time until something: the share of the cases that did not get there, which make the value a lower bound; else 0
 */
public record Observation(String name, String label, String unit, double value, double unfinished)
        implements Serializable {
    public Observation {
        if (!(unfinished >= 0 && unfinished <= 1)) {
            throw new IllegalArgumentException(
                    "the unfinished share of " + name + " must lie between 0 and 1, but is " + unfinished);
        }
    }

    /** One that leaves nothing out. */
    public Observation(String name, String label, String unit, double value) {
        this(name, label, unit, value, 0);
    }

    /**
     * The same, as the time of some cases alone: the others would have taken longer, or for ever.
     *
     * @param finished cases that the value is of
     * @param all these and those that did not get there
     */
    public Observation ofFinished(long finished, long all) {
        return new Observation(name, label, unit, value, finished >= all ? 0 : (double) (all - finished) / all);
    }
}
