package io.omerta.scenarios.sweep;

import io.omerta.scenarios.run.FoundReplication;
import io.omerta.sim.record.RunResult.ReplicationTrace;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.ReplicationFindings;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What one replication at one point of a design has found.
 *
 * @param point number of the point, from 0
 * @param findings what {@link DesignPlan#kept} keeps of them
 * @param observations the metrics that are asked for, by name
 */
record PointRun(int point, ReplicationFindings findings, Map<String, Observation> observations) {
    static PointRun of(int point, FoundReplication found) {
        Map<String, Observation> observations = new LinkedHashMap<>();
        found.findings().observations().forEach(observation -> observations.put(observation.name(), observation));
        return new PointRun(point, found.findings(), observations);
    }

    /** Its index is that within the point. */
    ReplicationTrace trace() {
        return findings.trace();
    }

    List<Check> violated() {
        return findings.checks();
    }

    /** What was left to do when it ended; empty if nothing. */
    String undone() {
        return findings.undone();
    }

    /** The value of a metric; NaN where it was not observed. */
    double value(String metric) {
        Observation observation = observations.get(metric);
        return observation == null ? Double.NaN : observation.value();
    }
}
