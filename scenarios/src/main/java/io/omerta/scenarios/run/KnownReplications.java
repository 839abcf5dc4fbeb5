package io.omerta.scenarios.run;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.folder.RunDirectory;
import io.omerta.scenarios.run.folder.TraceHash;
import java.nio.file.Path;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Replications that were run before, here or on another machine. Safe for use by several threads. */
@FunctionalInterface
@API(status = API.Status.STABLE)
public interface KnownReplications {
    /** Nothing was run before. */
    KnownReplications NONE = (run, replication) -> null;

    /**
     * What a replication found, or null if it is still to be run.
     *
     * @param run what is run, as {@link #key} names a scenario
     * @param replication its number, from 0
     */
    @Nullable
    FoundReplication find(String run, int replication);

    /** The file that {@code EventLog} wrote of a replication, or null if nobody kept its events. */
    default @Nullable Path events(String run, int replication) {
        return null;
    }

    /** The name by which it knows the replications of a scenario without variants. */
    @API(status = API.Status.INTERNAL)
    default String name(Scenario scenario) {
        return key(scenario);
    }

    /** Takes a replication that has just been run, if it wants it for later. */
    @API(status = API.Status.INTERNAL)
    default void offer(String run, FoundReplication found) {}

    /** Names a scenario without variants by everything that decides its outcome. */
    static String key(Scenario scenario) {
        return TraceHash.sha256(RunDirectory.identity(scenario));
    }
}
