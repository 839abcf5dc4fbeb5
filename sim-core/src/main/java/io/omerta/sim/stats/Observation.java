package io.omerta.sim.stats;

import io.omerta.sim.record.MetricKind;
import java.io.Serializable;
import java.util.Objects;

/**
 * What one replication measured of one quantity.
 *
 * @param name machine name, dotted lower case, such as "propagation.t50"
 * @param label name for people
 * @param unit unit symbol, such as "ms", or "" for a pure number
 * @param value the measurement in that unit; NaN where the replication observed nothing
 * @param unfinished of a time until something: the share of the cases that did not get there, which make the value a lower bound; else 0
 * @param kind decides the confidence interval; see {@link #count}, {@link #share} and {@link #yesNo}
 */
public record Observation(String name, String label, String unit, double value, double unfinished, MetricKind kind)
        implements Serializable {
    public Observation {
        kind = Objects.requireNonNullElse(kind, MetricKind.ofUnit(unit)); // older shards store none
        if (kind == MetricKind.YES_NO && (!unit.isEmpty() || value != 0 && value != 1 && !Double.isNaN(value))) {
            throw new IllegalArgumentException(
                    name + " is a yes/no outcome, so it must be 1, 0 or NaN without a unit, but is " + value + unit
                            + "; use Observation.count or Observation.share");
        }
        if (!(unfinished >= 0 && unfinished <= 1)) {
            throw new IllegalArgumentException(
                    "the unfinished share of " + name + " must lie between 0 and 1, but is " + unfinished);
        }
    }

    /** An amount, or a share if the unit is "%". */
    public Observation(String name, String label, String unit, double value, double unfinished) {
        this(name, label, unit, value, unfinished, MetricKind.ofUnit(unit));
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
        return new Observation(name, label, unit, value, finished >= all ? 0 : (double) (all - finished) / all, kind);
    }

    /** A number of things or events. */
    public static Observation count(String name, String label, double count) {
        return new Observation(name, label, "", count, 0, MetricKind.COUNT);
    }

    /** A part of a whole, from 0 to 1; NaN if there was no whole. Reports show it as a percentage. */
    public static Observation share(String name, String label, double share) {
        return new Observation(name, label, "", share, 0, MetricKind.SHARE);
    }

    /** Whether something happened in this replication. The metric is the share of replications in which it did. */
    public static Observation yesNo(String name, String label, boolean happened) {
        return new Observation(name, label, "", happened ? 1 : 0, 0, MetricKind.YES_NO);
    }

    /** The same, declared as another kind. */
    public Observation as(MetricKind other) {
        return new Observation(name, label, unit, value, unfinished, other);
    }
}
