package io.omerta.sim.study;

import io.omerta.sim.kernel.Trace;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.RunResult.ReplicationTrace;
import io.omerta.sim.stats.Observation;
import java.io.Serializable;
import java.util.List;
import java.util.Objects;

/**
 * What one replication leaves behind.
 *
 * @param trace its seed, number of events and hash
 * @param marks digests of the prefixes of its trace
 * @param observations single values
 * @param panels shares of charts
 * @param checks properties that were checked in it
 * @param coverage what happened in it of all that can
 * @param records tables for programs
 * @param undone what was left to do when it ended; empty if nothing
 * @param highlights what the model wants a report to show first
 * @param notices unused settings and other warnings
 */
public record ReplicationFindings(
        ReplicationTrace trace,
        Trace.Marks marks,
        List<Observation> observations,
        List<Panel> panels,
        List<Check> checks,
        Coverage coverage,
        List<Records> records,
        String undone,
        Highlights highlights,
        List<Notice> notices)
        implements Serializable {
    public ReplicationFindings {
        observations = List.copyOf(observations);
        panels = List.copyOf(panels);
        checks = List.copyOf(checks);
        records = List.copyOf(records);
        notices = notices == null ? List.of() : List.copyOf(notices);
        highlights = Objects.requireNonNullElse(highlights, Highlights.NONE); // older shards store none
    }

    /** Of a model without highlights. */
    public ReplicationFindings(
            ReplicationTrace trace,
            Trace.Marks marks,
            List<Observation> observations,
            List<Panel> panels,
            List<Check> checks,
            Coverage coverage,
            List<Records> records,
            String undone) {
        this(trace, marks, observations, panels, checks, coverage, records, undone, Highlights.NONE, List.of());
    }

    /** Of a model that had all the time it needed. */
    public ReplicationFindings(
            ReplicationTrace trace,
            Trace.Marks marks,
            List<Observation> observations,
            List<Panel> panels,
            List<Check> checks,
            Coverage coverage,
            List<Records> records) {
        this(trace, marks, observations, panels, checks, coverage, records, "");
    }

    /** Of a model that says nothing of its coverage. */
    public ReplicationFindings(
            ReplicationTrace trace,
            Trace.Marks marks,
            List<Observation> observations,
            List<Panel> panels,
            List<Check> checks) {
        this(trace, marks, observations, panels, checks, Coverage.NONE);
    }

    /** Of a model without tables. */
    public ReplicationFindings(
            ReplicationTrace trace,
            Trace.Marks marks,
            List<Observation> observations,
            List<Panel> panels,
            List<Check> checks,
            Coverage coverage) {
        this(trace, marks, observations, panels, checks, coverage, List.of());
    }

    /**
     * A property that must hold in every replication.
     *
     * @param id machine name
     * @param statement the property in words
     * @param held whether it did
     * @param measured what was found, in words
     * @param exercised whether there was anything that could have violated it
     * @param isUndecided whether the check gave up, so that the property may have been violated
     */
    public record Check(
            String id, String statement, boolean held, String measured, boolean exercised, boolean isUndecided)
            implements Serializable {
        /** Of a check that came to an end. */
        public Check(String id, String statement, boolean held, String measured, boolean exercised) {
            this(id, statement, held, measured, exercised, false);
        }

        /** Of a property that every run exercises. */
        public Check(String id, String statement, boolean held, String measured) {
            this(id, statement, held, measured, true);
        }

        /**
         * The same, if there was nothing to check: what holds of nothing is no evidence.
         *
         * @param reason what did not happen, such as "no session began"
         */
        public Check idle(String reason) {
            return held ? new Check(id, statement, true, reason, false) : this;
        }

        /** The same, if the check gave up. One such replication makes the verdict inconclusive, unless another violates it. */
        public Check undecided(String reason) {
            return held ? new Check(id, statement, true, reason, false, true) : this;
        }
    }
}
