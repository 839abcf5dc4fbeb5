package io.omerta.node.swarm;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A resizable set of VMs that each run one long-lived command, such as a Dask worker. It is a job with a supply of identical tasks, so
 * lost VMs are replaced and rentals are renewed within the spending limit. Unlike a job, it does not survive a restart of the node.
 */
public final class Pool implements AutoCloseable {
    /** How often a pool starts its command in all. */
    public static final int STARTS_MAX = 10_000;

    static final String MARK_FILE = "pool";

    private static final int EXITS_MAX = 3;
    /** A command that has run this long has worked. */
    private static final int STABLE_SECONDS = 600;

    private static final int LOG_BYTES = 2_000;

    /**
     * The state of a pool.
     *
     * @param workers the VM of each running command, by its {@code OMERTA_TASK}
     * @param events what has happened since the last status
     * @param ended why the pool has ended, or an empty text
     */
    public record Status(
            Map<Integer, String> workers, long micros, String waitingFor, List<String> events, String ended) {}

    private final Job job;
    private final Map<String, Integer> exits = new HashMap<>();
    private int endsSeen;
    private long linesSeen;

    Pool(Job job) {
        this.job = job;
    }

    public String id() {
        return job.order().id();
    }

    /** Sets the number of VMs. The VMs in {@code keep} are released last. For any thread. */
    public void scale(int size, Set<String> keep) throws IOException {
        if (size < 0 || size > JobOrder.MACHINES_MAX) {
            throw new IllegalArgumentException("a pool has 0 to " + JobOrder.MACHINES_MAX + " VMs, not " + size);
        }
        job.resize(size, keep);
    }

    /** Reports the state, and ends a pool whose command keeps exiting. To be called regularly by one thread. */
    public Status poll() throws IOException {
        Job.View view = job.view(endsSeen, linesSeen);
        endsSeen += view.ends().size();
        linesSeen = view.linesEver();
        String ended = switch (view.state()) {
            case RUNNING -> "";
            case DONE -> "the pool has started its limit of " + STARTS_MAX + " workers";
            case ENDED -> "the spending limit pays for no further VM, or \"omerta swarm end\" was run";
        };
        for (TaskEnd end : view.ends()) {
            if (end.givenUp() || end.seconds() >= STABLE_SECONDS) {
                exits.remove(end.machine());
            } else if (exits.merge(end.machine(), 1, Integer::sum) == EXITS_MAX) {
                job.end();
                ended = "the worker on the VM " + end.machine() + " exited " + EXITS_MAX
                        + " times in a row, last with status " + end.exitCode() + ":\n" + lastErrors(end.task());
            }
        }
        return new Status(
                ended.isEmpty() ? job.placement() : Map.of(),
                job.cost().microsWithFees(),
                view.waitingFor(),
                view.lines(),
                ended);
    }

    private String lastErrors(int task) throws IOException {
        Path log = job.results().resolve(task + ".err");
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(Math.max(0, Files.size(log) - LOG_BYTES));
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Releases all VMs. */
    @Override
    public void close() throws IOException {
        job.end();
    }
}
