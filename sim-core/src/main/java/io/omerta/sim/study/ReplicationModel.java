package io.omerta.sim.study;

import io.omerta.sim.record.Highlights;
import io.omerta.sim.stats.Observation;
import java.util.List;

/** What happens in one replication: it schedules itself on a kernel, and says at the end what was seen. */
public interface ReplicationModel {
    /** Schedules the first events. */
    void start();

    /**
     * Whether all there was to do is done. A model that becomes finished stops the kernel; one that never is ends with the
     * duration of the run, or when nothing is left to happen.
     */
    boolean finished();

    /**
     * What was to be done and is not, once the run has ended, as {@link Undone} says it; empty if nothing, and for a model that goes on
     * for ever. A run warns of it.
     */
    default String undone() {
        return "";
    }

    /** What it can write beyond its findings. */
    default Reporting reporting() {
        return Reporting.NONE;
    }

    /** The warm-up is over: what was observed so far does not count. */
    default void warmUpEnded() {}

    /** Single values, once the run has ended. */
    List<Observation> observations();

    /** Shares of charts, once the run has ended. */
    List<Panel> panels();

    /** Tables for programs, once the run has ended. */
    default List<Records> records() {
        return List.of();
    }

    /** Properties that were checked, once the run has ended. */
    default List<ReplicationFindings.Check> checks() {
        return List.of();
    }

    /** What happened of all that can, once the run has ended. */
    default Coverage coverage() {
        return Coverage.NONE;
    }

    /**
     * What the report shows first, once the run has ended. A scenario's {@code report.lead} takes precedence, and so does a violation.
     *
     * <p>In the answer, {@code {metric.name}} stands for that metric's mean over replications, with interval and unit. Clauses are separated by "; ", and one whose metric was not observed is left out. Stretches are marked on charts over time if every replication has them.
     */
    default Highlights highlights() {
        return Highlights.NONE;
    }

    /** Settings that the model did not use and other warnings, once the run has ended. */
    default List<Notice> notices() {
        return List.of();
    }
}
