package io.omerta.sim.study;

import io.omerta.sim.record.Chart;
import java.io.Serializable;
import java.util.List;

/**
 * One replication's share of a chart. The panels of all replications that have the same identifier make one chart,
 * which each of them knows how to draw.
 */
public interface Panel extends Serializable {
    /** Identifier of the chart. */
    String id();

    /**
     * The chart over replications.
     *
     * @param all this panel of every replication that gave one, in order; never empty
     * @param level confidence level of bands and error bars
     */
    Chart chart(List<Panel> all, double level);

    /** Whether there is nothing to draw; a chart is left out if all replications say so. */
    default boolean isEmpty() {
        return false;
    }

    /** The points of this replication, if it has any over a numeric axis. */
    default void points(SeriesPoints to) {}

    /** The panels as their own type; a study whose replications give different kinds under one name is a defect. */
    static <P extends Panel> List<P> cast(List<Panel> all, Class<P> type) {
        return all.stream().map(type::cast).toList();
    }
}
