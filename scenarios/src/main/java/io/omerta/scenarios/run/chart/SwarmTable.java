package io.omerta.scenarios.run.chart;

import io.omerta.scenarios.model.Swarm;
import io.omerta.sim.record.RunResult.ReplicationTrace;
import io.omerta.sim.record.Table;
import io.omerta.sim.study.ReplicationFindings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** What each replication has drawn. */
public final class SwarmTable {
    /** Of the table among those of a result; with the name of a variant after it, if there are any. */
    public static final String ID = "swarm";

    private static final int ROWS_MAX = 200;

    private SwarmTable() {}

    /** @param variant name, or "" */
    public static Table of(Swarm swarm, String variant, List<ReplicationFindings> replications) {
        List<List<String>> rows = new ArrayList<>();
        for (ReplicationTrace replication : shown(replications)) {
            rows.add(List.of(
                    Integer.toString(replication.index()),
                    Long.toString(replication.seed()),
                    String.join("; ", swarm.choices(replication.seed()))));
        }
        return new Table(
                variant.isEmpty() ? ID : ID + "-" + variant,
                "Settings drawn for each replication" + (variant.isEmpty() ? "" : ": " + variant),
                "Each replication uses a subset of the options, because one fault can mask another."
                        + (replications.size() > ROWS_MAX
                                ? " Only " + ROWS_MAX + " are listed: those that violate a property, then the first."
                                : ""),
                List.of("replication", "seed", "drawn"),
                rows);
    }

    private static List<ReplicationTrace> shown(List<ReplicationFindings> replications) {
        return replications.stream()
                .sorted(Comparator.comparing(
                        found -> found.checks().stream().allMatch(ReplicationFindings.Check::held)))
                .limit(ROWS_MAX)
                .map(ReplicationFindings::trace)
                .sorted(Comparator.comparingInt(ReplicationTrace::index))
                .toList();
    }
}
