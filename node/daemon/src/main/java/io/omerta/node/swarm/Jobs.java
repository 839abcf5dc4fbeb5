package io.omerta.node.swarm;

import io.omerta.node.file.FileTrouble;
import io.omerta.protocol.job.JobSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The jobs of a node, each in its folder. Two threads serve them all, besides those of the jobs that have VMs: one starts and unloads
 * jobs, and one delivers and deletes results. For use by several threads.
 */
public final class Jobs implements AutoCloseable {
    /**
     * What a node keeps at most, finished jobs included.
     *
     * @param orderBytes of all commands, arguments and options; inputs and results do not count
     */
    record Limits(int jobs, long orderBytes) {
        static final Limits USUAL = new Limits(10_000, 1L << 30);
    }

    /** The name of their folder within the node's. */
    public static final String FOLDER = "swarms";

    private static final int RELEASE_TICKS = 40;

    /** Waiting jobs ask for offers as often as a running one does. */
    private static final int ROUND_TICKS = 6;

    /** For how long the results of what is over are kept. */
    private static final long KEPT_MILLIS = 30L * 86_400_000;

    private static final long RESTING_TICKS = 60;

    private static final long CLOSING_NANOS = 3_000_000_000L;

    private final Path folder;
    private final KeptJob.Shared shared;
    private final Limits limits;
    private final LongSupplier nowMillis;
    private final NavigableSet<KeptJob> jobs = new ConcurrentSkipListSet<>(Comparator.comparingLong(KeptJob::number)
            .thenComparingLong(KeptJob::sinceMillis)
            .thenComparing(KeptJob::id));
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2, task -> {
        Thread thread = new Thread(task, "job queue");
        thread.setDaemon(true);
        return thread;
    });

    /** Has a permit if the next tick should not wait for the round that is due anyway. */
    private final Semaphore news = new Semaphore(1);

    /** Both threads wait on it while all jobs are at rest. */
    private final Object rest = new Object();

    // These belong to the thread that ticks.
    private boolean isRecovered;
    private long ticks;

    private Jobs(Path folder, KeptJob.Shared shared, Limits limits, LongSupplier nowMillis) {
        this.folder = folder;
        this.shared = shared;
        this.limits = limits;
        this.nowMillis = nowMillis;
    }

    /**
     * Goes on with all jobs.
     *
     * @param log is told which job cannot be read
     */
    public static Jobs open(Path folder, Fleets fleets, Consumer<String> log) throws IOException {
        return open(folder, fleets, new ProviderRecords(folder.resolve("providers"), log), log);
    }

    /** The same with the records that the node's other rentals use. */
    public static Jobs open(Path folder, Fleets fleets, ProviderRecords records, Consumer<String> log)
            throws IOException {
        return open(
                folder,
                new KeptJob.Shared(fleets, records, JobSettings.TICK_MILLIS, log),
                Limits.USUAL,
                System::currentTimeMillis);
    }

    /** @param nowMillis the clock of the file system, by which results expire */
    static Jobs open(Path folder, KeptJob.Shared shared, Limits limits, LongSupplier nowMillis) throws IOException {
        Jobs all = new Jobs(Files.createDirectories(folder), shared, limits, nowMillis);
        for (Path each : JobFolder.content(folder)) {
            if (Files.isDirectory(each)) {
                all.attempt("the job in " + each + " does not go on", () -> all.read(each));
            }
        }
        all.recover();
        long tick = shared.tickMillis();
        var unused = all.threads.scheduleWithFixedDelay(
                () -> all.attempt("waiting jobs cannot be started", all::tick), 0, tick, TimeUnit.MILLISECONDS);
        unused = all.threads.scheduleWithFixedDelay(all::tidy, 0, 2 * tick, TimeUnit.MILLISECONDS);
        return all;
    }

    private void read(Path own) throws IOException {
        JobOrder order = JobOrder.read(own.resolve(KeptJob.ORDER_FILE));
        if (Files.exists(own.resolve(Pool.MARK_FILE)) && !Files.exists(own.resolve(Job.ENDED_FILE))) {
            Files.createFile(own.resolve(Job.ENDED_FILE)); // its program is disconnected
        }
        jobs.add(new KeptJob(shared, own, order));
    }

    private interface Step {
        void run() throws IOException;
    }

    private void attempt(String otherwise, Step step) {
        try {
            step.run();
        } catch (IOException | RuntimeException e) {
            if (!threads.isShutdown()) {
                shared.log().accept(otherwise + ": " + e.getMessage());
            }
        }
    }

    /** VMs of an earlier life cost money, so their jobs do not wait for their turn. */
    private void recover() {
        if (!isRecovered) {
            isRecovered = true;
            jobs.forEach(job -> attempt("the job " + job.id() + " does not go on", job::recover));
        }
    }

    /** A node without work does not wake for each tick. */
    private void awaitWork() {
        long untilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RESTING_TICKS * shared.tickMillis());
        synchronized (rest) {
            try {
                while (untilNanos - System.nanoTime() > 0
                        && !threads.isShutdown()
                        && jobs.stream().allMatch(KeptJob::isAtRest)) {
                    TimeUnit.NANOSECONDS.timedWait(rest, untilNanos - System.nanoTime());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void announce() {
        news.release();
        synchronized (rest) {
            rest.notifyAll();
        }
    }

    private void tick() throws IOException {
        awaitWork();
        if (threads.isShutdown()) {
            return;
        }
        recover();
        for (KeptJob job : jobs) {
            if (job.unloadIfIdle()) {
                news.release();
            }
        }
        if (news.drainPermits() > 0 || ++ticks % ROUND_TICKS == 0) {
            List<KeptJob> open = jobs.stream()
                    .filter(job -> job.state() == Job.State.RUNNING)
                    .toList();
            if (JobStarter.round(open, shared)) {
                news.release();
            }
        }
    }

    private void tidy() {
        long oldMillis = nowMillis.getAsLong() - KEPT_MILLIS;
        for (KeptJob job : jobs) {
            if (job.isDelivering()) {
                attempt("the results of the job " + job.id() + " cannot be written", job::deliver);
            } else if (job.hasRestedSince(oldMillis)) {
                attempt("the job " + job.id() + " cannot be deleted", () -> expire(job, oldMillis));
            }
        }
        awaitWork();
    }

    /** Not while it is being retried, or before its last VMs are released. */
    private synchronized void expire(KeptJob job, long oldMillis) throws IOException {
        if (job.hasRestedSince(oldMillis)) {
            forget(job);
        }
    }

    /** Whether a folder has the job of an id, opened or not. */
    public static boolean isKept(Path folder, String id) {
        return Files.isDirectory(folder.resolve(id));
    }

    /**
     * Stores a job, which starts when its turn comes.
     *
     * @param inputs an {@link InputArchive}, which the caller may delete afterwards but must not change; null for none
     * @throws IOException also if the node has too many jobs
     */
    public synchronized KeptJob begin(JobOrder order, @Nullable Path inputs) throws IOException {
        requireFreeFolders(order, List.of());
        KeptJob job = store(order, inputs, false);
        job.warnAboutOut();
        jobs.add(job);
        announce();
        return job;
    }

    /** @param earlier the folders that the job has had; its results go there again only if that is still {@code out} */
    private void requireFreeFolders(JobOrder order, List<String> earlier) throws IOException {
        Set<String> folders = new TreeSet<>(order.submission().resultFolders());
        earlier.forEach(folders::remove);
        if (!order.submission().out().isEmpty()) {
            folders.add(order.submission().out());
        }
        for (String name : folders) {
            Path out = Path.of(name);
            for (KeptJob other : jobs) {
                if (!other.id().equals(order.id()) && other.mayWriteTo(out)) {
                    throw new IOException("--out: the job " + other.id() + " will write its results to " + out
                            + "; choose another folder");
                }
            }
            new ResultFolder(out).requireFree(order.id(), earlier);
        }
    }

    /** Starts a pool without VMs. */
    public synchronized Pool beginPool(JobOrder order) throws IOException {
        KeptJob job = store(order, null, true);
        Pool pool = new Pool(job.load());
        jobs.add(job);
        announce();
        return pool;
    }

    private KeptJob store(JobOrder submitted, @Nullable Path inputs, boolean isPool) throws IOException {
        long last =
                jobs.descendingSet().stream().findFirst().map(KeptJob::number).orElse(0L);
        JobOrder order = submitted.numbered(last + 1);
        requireRoom(1, order.bytes());
        Path own = Files.createDirectory(folder.resolve(order.id()));
        try {
            if (isPool) {
                Files.createFile(own.resolve(Pool.MARK_FILE));
            }
            if (inputs != null) {
                JobFolder.link(inputs, new JobFolder(own.resolve("results")).inputs());
            }
            order.write(own.resolve(KeptJob.ORDER_FILE));
            return new KeptJob(shared, own, order);
        } catch (IOException e) {
            JobFolder.delete(own);
            throw new IOException("the job cannot be stored: " + FileTrouble.describe(e), e);
        }
    }

    private void requireRoom(int moreJobs, long moreBytes) throws IOException {
        long bytes = jobs.stream().mapToLong(KeptJob::orderBytes).sum();
        if ((moreJobs > 0 && jobs.size() + moreJobs > limits.jobs())
                || (moreBytes > 0 && bytes + moreBytes > limits.orderBytes())) {
            throw new IOException(String.format(
                    Locale.ROOT,
                    "a node keeps at most %,d jobs, with %,d MiB of commands and arguments together, and this one has %,d with %,d MiB;"
                            + " finished jobs count for 30 days, so delete some with \"omerta swarm end --forget ID\"",
                    limits.jobs(),
                    limits.orderBytes() >> 20,
                    jobs.size(),
                    bytes >> 20));
        }
    }

    /**
     * Runs the tasks again that have failed or have no result, from their checkpoints.
     *
     * @param microsMax the spending limit, which includes what the job has cost so far
     * @throws IOException if the job is not over
     */
    public KeptJob retry(KeptJob job, long microsMax) throws IOException {
        return retry(job, job.order().withLimit(microsMax), null);
    }

    /**
     * The same under a changed order for the same tasks. The job keeps its place in the queue.
     *
     * @param inputs replace the job's; null keeps them, unless their originals have changed
     */
    public KeptJob retry(KeptJob job, JobOrder changed, @Nullable Path inputs) throws IOException {
        return retry(job, changed, inputs, false);
    }

    /** @param usesStoredInputs whether the owner wants the stored inputs, whatever has become of their originals */
    public KeptJob retry(KeptJob job, JobOrder changed, @Nullable Path inputs, boolean usesStoredInputs)
            throws IOException {
        String id = job.id();
        if (job.isPool()) {
            throw new IOException("the job " + id + " is the worker pool of a program; run that program again");
        }
        if (job.state() == Job.State.RUNNING) {
            throw new IOException("the job " + id + " still runs; wait for it, or end it: omerta swarm end " + id);
        }
        if (inputs != null && usesStoredInputs) {
            throw new IOException("a retry takes new inputs or --stored-inputs, not both");
        }
        if (inputs == null && !usesStoredInputs) {
            JobRetry.requireSameInputs(changed, new JobFolder(job.results()));
        }
        try {
            for (int tick = 0; tick < RELEASE_TICKS && !job.isIdle(); tick++) {
                Thread.sleep(shared.tickMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the node is stopping", e);
        }
        JobOrder order = changed.numbered(job.number());
        synchronized (this) {
            requireRoom(0, order.bytes() - job.orderBytes());
            requireFreeFolders(order, job.brief().submission().resultFolders());
            job.retry(order, inputs);
            job.warnAboutOut();
        }
        announce();
        return job;
    }

    /** All that are known, in the order of their submission. */
    public List<KeptJob> all() {
        return List.copyOf(jobs);
    }

    /** @throws IOException if a job or pool that is not over starts its VMs from this image */
    public void requireUnused(String image) throws IOException {
        refuseRemoval(
                image,
                jobs.stream()
                        .filter(job -> job.state() == Job.State.RUNNING
                                && job.brief().machine().image().equals(image))
                        .map(KeptJob::id)
                        .toList(),
                "wait for them, or end them with");
    }

    /** The same for the jobs in the folder of a node that does not run. Its pools have ended with it. */
    public static void requireUnused(Path folder, String image) throws IOException {
        List<String> users = new ArrayList<>();
        for (Path own : Files.isDirectory(folder) ? JobFolder.content(folder) : List.<Path>of()) {
            if (Files.exists(own.resolve(Job.ENDED_FILE)) || Files.exists(own.resolve(Pool.MARK_FILE))) {
                continue;
            }
            try {
                JobOrder order = JobOrder.read(own.resolve(KeptJob.ORDER_FILE));
                if (order.machine().image().equals(image)
                        && JobStore.ends(order, own, 0).size() < order.count()) {
                    users.add(order.id());
                }
            } catch (IOException unreadable) {
                // The node would not go on with it either.
            }
        }
        refuseRemoval(image, users, "start the node, and wait for them or end them with");
    }

    private static void refuseRemoval(String image, List<String> users, String step) throws IOException {
        if (!users.isEmpty()) {
            throw new IOException("the image \"" + image
                    + "\" was not removed, because these jobs start their VMs from it: " + String.join(", ", users)
                    + "; " + step + " \"omerta swarm end " + users.getFirst() + "\"");
        }
    }

    /** Drops a job that is over, with its results. */
    public synchronized void forget(KeptJob job) throws IOException {
        if (jobs.remove(job)) {
            job.delete();
        }
    }

    @Override
    public void close() throws IOException {
        threads.shutdown(); // without an interrupt, which would count as a failed delivery
        announce();
        List<Job> ending = new ArrayList<>();
        for (KeptJob job : jobs) {
            Optional.ofNullable(job.close()).ifPresent(ending::add);
        }
        long untilNanos = System.nanoTime() + CLOSING_NANOS;
        try {
            for (Job job : ending) {
                job.awaitThreads(untilNanos);
            }
            boolean unused = threads.awaitTermination(untilNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
