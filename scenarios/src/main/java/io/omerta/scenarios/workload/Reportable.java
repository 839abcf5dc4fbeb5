package io.omerta.scenarios.workload;

import io.omerta.sim.record.Highlights.Stretch;
import io.omerta.sim.record.Table;
import io.omerta.sim.study.ReplicationFindings;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.apiguardian.api.API;

/** A workload that adds to a run's report what no single replication can tell. */
@API(status = API.Status.STABLE)
public interface Reportable {
    /** The settings that decide most about a run, by label, in the order in which they are printed before it. */
    default Map<String, String> setup() {
        return Collections.emptyMap();
    }

    /** Planned periods, in seconds, that charts over time mark. */
    default List<Stretch> stretches() {
        return List.of();
    }

    /**
     * Tables over all replications.
     *
     * @param variant "" in a run without any
     * @param replay the command that runs the replication with a seed alone
     */
    default List<Table> tables(String variant, List<ReplicationFindings> findings, LongFunction<String> replay) {
        return List.of();
    }

    /** Whether a check that one replication did not exercise makes its property inconclusive for the whole run. */
    default boolean isRequired(ReplicationFindings.Check unexercised) {
        return false;
    }
}
