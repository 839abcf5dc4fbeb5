package io.omerta.scenarios.shard;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.KnownReplications;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.scenarios.run.folder.ReplicationLogs;
import java.nio.file.Path;

/**
 * Keeps the events and rentals of the replications of a part, in a folder beside its file. They are whole for every replication that the
 * file holds: what it found is added after it has ended.
 *
 * @param folder see {@link PartFile#events}
 * @param scenario with all of its variants
 */
public record PartEvents(Path folder, Scenario scenario, ReplicationLogs logs) implements RunContext.TraceSinks {
    @Override
    public ScenarioReplication.TraceWatch of(String variant) {
        return logs.watch(
                scenario,
                variant,
                replication -> file(
                        folder, new ReplicationKey(KnownReplications.key(scenario.variant(variant)), replication)));
    }

    static Path file(Path folder, ReplicationKey key) {
        return folder.resolve(key.run() + "-" + key.replication() + ".jsonl.gz");
    }
}
