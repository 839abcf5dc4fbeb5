package io.omerta.node.swarm;

import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.protocol.job.JobSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The jobs of a node, each in its folder; those that are not over go on when the node begins. For use by several threads. */
public final class Jobs implements AutoCloseable {
    private static final String ORDER = "job.json";
    private static final long TICK_MILLIS = JobSettings.TICK_MILLIS;
    private static final int RELEASE_TICKS = 40;

    /** For how long the results of what is over are kept. */
    private static final long KEPT_MILLIS = 30L * 86_400_000;

    private static final long CLOSING_NANOS = 3_000_000_000L;

    private final Path folder;
    private final Function<JobOrder, Fleet> fleets;
    private final ProviderRecords records;
    private final Map<String, Job> jobs = new ConcurrentSkipListMap<>();

    private Jobs(Path folder, Function<JobOrder, Fleet> fleets, ProviderRecords records) {
        this.records = records;
        this.folder = folder;
        this.fleets = fleets;
    }

    /**
     * Goes on with all jobs.
     *
     * @param fleets gives a job its machines
     * @param log is told which job cannot be read
     */
    public static Jobs open(Path folder, Function<JobOrder, Fleet> fleets, Consumer<String> log) throws IOException {
        return open(folder, fleets, new ProviderRecords(folder.resolve("providers"), log), log);
    }

    /** The same with the records that the node's other rentals use. */
    public static Jobs open(
            Path folder, Function<JobOrder, Fleet> fleets, ProviderRecords records, Consumer<String> log)
            throws IOException {
        Jobs all = new Jobs(Files.createDirectories(folder), fleets, records);
        try (Stream<Path> files = Files.list(folder)) {
            for (Path each : files.filter(Files::isDirectory).toList()) {
                try {
                    JobOrder order = JobOrder.read(each.resolve(ORDER));
                    if (Files.exists(each.resolve(Pool.MARK_FILE))) {
                        Files.write(each.resolve(Job.ENDED_FILE), new byte[0]); // its program is disconnected
                    }
                    Job job = all.start(order, each);
                    if (job.state() != Job.State.RUNNING
                            && System.currentTimeMillis() - lastActiveMillis(order, each) > KEPT_MILLIS) {
                        all.forget(order.id());
                    }
                } catch (IOException | RuntimeException e) {
                    log.accept("the job in " + each + " does not go on: " + e.getMessage());
                }
            }
        }
        return all;
    }

    /** A queued or retried job may finish weeks after it was submitted. */
    private static long lastActiveMillis(JobOrder order, Path own) {
        return Math.max(order.sinceMillis(), own.resolve("tasks").toFile().lastModified());
    }

    /** Whether a folder has the job of an id, opened or not. */
    public static boolean isKept(Path folder, String id) {
        return Files.isDirectory(folder.resolve(id));
    }

    private Job start(JobOrder order, Path own) throws IOException {
        Job job = Job.start(order, own, fleets.apply(order), records, TICK_MILLIS);
        jobs.put(order.id(), job);
        return job;
    }

    /**
     * Begins a job.
     *
     * @param inputs an {@link InputArchive}, which the caller may delete afterwards but must not change; null for none
     */
    public Job begin(JobOrder order, @Nullable Path inputs) throws IOException {
        Job job = start(order, store(order, inputs, false));
        if (!order.plan().arguments().isEmpty() && JobOrder.mayMisplaceArgument(order.command() + order.each())) {
            job.tell(JobOrder.ARGUMENT_WARNING);
        }
        return job;
    }

    /** Starts a pool without VMs. */
    public Pool beginPool(JobOrder order) throws IOException {
        return new Pool(start(order, store(order, null, true)));
    }

    private Path store(JobOrder order, @Nullable Path inputs, boolean isPool) throws IOException {
        Path own = Files.createDirectory(folder.resolve(order.id()));
        try {
            if (isPool) {
                Files.createFile(own.resolve(Pool.MARK_FILE));
            }
            if (inputs != null) {
                JobFolder.link(inputs, new JobFolder(own.resolve("results")).inputs());
            }
            order.write(own.resolve(ORDER));
        } catch (IOException e) {
            JobFolder.delete(own);
            throw new IOException("the job cannot be stored: " + FileTrouble.describe(e), e);
        }
        return own;
    }

    /**
     * Runs the tasks again that have failed or have no result, from their checkpoints.
     *
     * @param microsMax the spending limit, which includes what the job has cost so far
     * @throws IOException if the job is not over
     */
    public Job retry(Job job, long microsMax) throws IOException {
        return retry(job, job.order().withLimit(microsMax), null);
    }

    /**
     * The same under a changed order for the same tasks.
     *
     * @param inputs replace the job's; null keeps them
     */
    public synchronized Job retry(Job job, JobOrder order, @Nullable Path inputs) throws IOException {
        String id = job.order().id();
        if (job.isPool()) {
            throw new IOException("the job " + id + " is the worker pool of a program; run that program again");
        }
        if (job.state() == Job.State.RUNNING || !job.equals(jobs.get(id))) {
            throw new IOException("the job " + id + " still runs; wait for it, or end it: omerta swarm end " + id);
        }
        for (int tick = 0; !job.isIdle(); tick++) {
            if (tick == RELEASE_TICKS || !job.pause(TICK_MILLIS)) {
                throw new IOException("the job " + id + " is still releasing its VMs; try again in a minute");
            }
        }
        for (TaskEnd end : job.view(0, Long.MAX_VALUE).ends()) {
            if (end.succeeded()
                    && !order.argument(end.task()).equals(job.order().argument(end.task()))) {
                throw new IOException(
                        "task " + end.task()
                                + " has succeeded with another argument; change only those of failed tasks, or start a new job");
            }
        }
        Path stored = new JobFolder(job.results()).inputs();
        job.outdateResults(
                order, inputs != null && !(Files.exists(stored) && InputArchive.haveSameFiles(inputs, stored)));
        if (inputs != null) {
            Path draft = folder.resolve(id).resolve("inputs" + DurableFile.DRAFT);
            Files.deleteIfExists(draft);
            JobFolder.link(inputs, draft);
            DurableFile.commit(draft, stored);
        }
        int resuming = keepCheckpoints(job, order);
        order.write(folder.resolve(id).resolve(ORDER));
        job.closeForRetry();
        Job again = start(order, folder.resolve(id));
        if (resuming > 0) {
            again.tell("tasks with a checkpoint from before the retry: " + resuming);
        }
        return again;
    }

    /** Sets aside the checkpoints that were computed for another argument; returns how many others there are. */
    private static int keepCheckpoints(Job job, JobOrder order) throws IOException {
        int kept = 0;
        for (int task = 0; task < order.count(); task++) {
            Path checkpoint = new JobFolder(job.results()).checkpoint(task);
            if (!Files.exists(checkpoint)) {
                continue;
            }
            if (order.argument(task).equals(job.order().argument(task))
                    && order.each().equals(job.order().each())) {
                kept++;
            } else {
                DurableFile.rename(checkpoint, Path.of(checkpoint + ".earlier"));
            }
        }
        return kept;
    }

    /** All that are known, the oldest first. */
    public List<Job> all() {
        return jobs.values().stream()
                .sorted(Comparator.comparingLong(job -> job.order().sinceMillis()))
                .toList();
    }

    /** Drops a job that is over, with its results. */
    public void forget(String id) throws IOException {
        Job job = jobs.remove(id);
        if (job != null) {
            job.close();
            JobFolder.delete(folder.resolve(id));
        }
    }

    @Override
    public void close() throws IOException {
        for (Job job : jobs.values()) {
            job.close();
        }
        long untilNanos = System.nanoTime() + CLOSING_NANOS;
        try {
            for (Job job : jobs.values()) {
                job.awaitThreads(untilNanos);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
