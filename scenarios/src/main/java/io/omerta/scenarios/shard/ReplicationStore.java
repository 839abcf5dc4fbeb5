package io.omerta.scenarios.shard;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.ResolvedText;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.run.FoundReplication;
import io.omerta.scenarios.run.KnownReplications;
import io.omerta.scenarios.run.folder.RunDirectory;
import io.omerta.scenarios.run.folder.TraceHash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replications that sweeps of one name have finished, in one file beside their folders. A replication is known by all that decides
 * it, which the number of replications does not: a sweep that was interrupted, or is repeated with more replications or other points, runs
 * only what is new. Another build empties the file. Safe for use by several threads.
 */
public final class ReplicationStore implements KnownReplications, AutoCloseable {
    private static final String NAME = "replications";
    private static final String ENDING = ".cache";

    /** The name of a run that must not be reused. */
    private static final String NEVER = "";

    private static final long MOST_SPARE_BYTES = 256L << 20;

    private final PartFile file;
    private final AtomicInteger reused = new AtomicInteger();

    private ReplicationStore(PartFile file) {
        this.file = file;
    }

    /**
     * Opens the store of a folder, or a further one while another sweep has that.
     *
     * @param program tells apart builds that may compute something else
     */
    public static ReplicationStore in(Path folder, String program) {
        for (int number = 1; ; number++) {
            try {
                return at(folder.resolve(NAME + (number == 1 ? "" : "-" + number) + ENDING), program);
            } catch (PartFile.TakenException taken) {
                continue; // as many as there are sweeps at once
            }
        }
    }

    /** Opens one with a file of the caller's choice. */
    public static ReplicationStore at(Path file, String program) {
        return new ReplicationStore(PartFile.openEndless(
                file, new StudyHeader(Shard.WHOLE, NAME, program, program, List.of(), "", "", Map.of(), 0)));
    }

    /** Names what decides the replications of a scenario without variants, as far as its files are recorded. */
    public static String identity(Scenario scenario) {
        return TraceHash.sha256(ResolvedText.without(RunDirectory.identity(scenario), NAME));
    }

    @Override
    public String name(Scenario scenario) {
        return ProgramSpec.mayReadUnlistedFiles(scenario) ? NEVER : identity(scenario);
    }

    /**
     * Keeps the file from growing with every change of a scenario: a large one loses all that the sweep at hand cannot use.
     *
     * @param runs the names that the sweep has; not read while the file is small
     */
    public void keepFor(Stream<String> runs) {
        keepFor(runs, MOST_SPARE_BYTES);
    }

    void keepFor(Stream<String> runs, long mostBytes) {
        if (file.size() > mostBytes) {
            file.retain(runs.collect(Collectors.toSet()));
        }
    }

    /** Whether it holds a replication, without reading it. */
    public boolean has(ReplicationKey key) {
        return file.has(key);
    }

    /** Null also for what cannot be read back, such as a chart of a plug-in's own class: that is run again. */
    @Override
    public @Nullable FoundReplication find(String run, int replication) {
        try {
            byte[] content = file.content(new ReplicationKey(run, replication));
            if (content == null) {
                return null;
            }
            FoundReplication found = FoundReplicationBytes.read(content);
            reused.incrementAndGet();
            return found;
        } catch (IOException unreadable) {
            return null;
        }
    }

    /** How often {@link #find} has found one. */
    public int reused() {
        return reused.get();
    }

    /** A run that has its replication does not need this copy, so a lack of room is left to its folder to report. */
    @Override
    public void offer(String run, FoundReplication found) {
        ReplicationKey key = new ReplicationKey(run, found.findings().trace().index());
        if (run.equals(NEVER) || has(key)) {
            return;
        }
        try {
            add(key, found);
        } catch (InvalidInputException unwritable) {
            return;
        }
    }

    /** @throws InvalidInputException if there is no room for it */
    public void add(ReplicationKey key, FoundReplication found) {
        file.add(key, found);
    }

    @Override
    public void close() {
        file.close();
    }
}
