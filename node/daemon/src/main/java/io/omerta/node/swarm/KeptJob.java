package io.omerta.node.swarm;

import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.protocol.job.JobQueue;
import io.omerta.protocol.job.JobQueue.Stage;
import io.omerta.protocol.job.VmOffer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.SoftReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A job in its folder, from its submission until it is deleted. It is loaded, as a {@link Job} with threads, only while it has VMs or
 * is getting some. For use by several threads.
 */
public final class KeptJob {
    /** What the jobs of a node share. */
    record Shared(Fleets fleets, ProviderRecords records, long tickMillis, Consumer<String> log) {}

    /**
     * Why a job has no VM.
     *
     * @param sinceMillis since when it has been without a VM, as far as this life of the node knows
     */
    public record Wait(String why, long sinceMillis) {}

    static final String ORDER_FILE = "job.json";

    /** A task's state, its results and its end. */
    private static final long BYTES_PER_TASK = 1_000;

    private final Shared shared;
    private final Path folder;
    private final String id;
    private final long number;
    private final long sinceMillis;
    private final int count;
    private final boolean isPool;
    private final Delivery delivery;

    private SoftReference<JobOrder> brief = new SoftReference<>(null);
    private String demand = "";
    private long orderBytes;
    private long microsMax;
    private JobSummary summary = new JobSummary(Job.State.RUNNING, 0, 0, false, List.of());
    private JobLines lines;
    private List<String> useless = List.of();
    private boolean isDue;
    private int retries;
    private Wait wait;
    private long lastActiveMillis;
    private boolean isClosed;
    private @Nullable Job loaded;

    /** Takes up the job whose order is stored in a folder. */
    KeptJob(Shared shared, Path folder, JobOrder order) throws IOException {
        this.shared = shared;
        this.folder = folder;
        this.id = order.id();
        this.number = order.submission().number();
        this.sinceMillis = order.sinceMillis();
        this.count = order.count();
        this.isPool = Files.exists(folder.resolve(Pool.MARK_FILE));
        this.delivery = new Delivery(folder);
        this.lines = new JobLines(folder);
        read(order);
        this.wait = new Wait("", lastActiveMillis);
    }

    private void read(JobOrder order) throws IOException {
        brief = new SoftReference<>(order.brief());
        demand = order.demand();
        orderBytes = Files.size(folder.resolve(ORDER_FILE));
        delivery.expect(order);
        try (JobStore store = new JobStore(order, folder)) {
            rest(order, store.summary(store.isEnded()));
        }
        isDue = summary.hasOpenWork();
    }

    private void rest(JobOrder order, JobSummary now) {
        summary = now;
        // Any other job starts for an offer that is too dear, and ends for lack of money.
        boolean waitsForCheaper =
                shared.fleets().of(order).spentMicros() == 0 && order.policy().queue();
        microsMax = waitsForCheaper ? order.microsMax() : Long.MAX_VALUE;
        lastActiveMillis = Stream.of(JobStore.JOURNAL_FILE, Job.ENDED_FILE)
                .mapToLong(name -> folder.resolve(name).toFile().lastModified())
                .reduce(sinceMillis, Math::max);
    }

    public String id() {
        return id;
    }

    long number() {
        return number;
    }

    long sinceMillis() {
        return sinceMillis;
    }

    /** Whether it belongs to a {@link Pool}. */
    public boolean isPool() {
        return isPool;
    }

    /** What is to be done. Reads the folder unless the job is loaded. */
    public synchronized JobOrder order() {
        try {
            return loaded != null ? loaded.order() : JobOrder.read(folder.resolve(ORDER_FILE));
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** See {@link JobOrder#brief}. */
    public synchronized JobOrder brief() {
        JobOrder order = brief.get();
        if (order == null) {
            order = order().brief();
            brief = new SoftReference<>(order);
        }
        return order;
    }

    private UncheckedIOException unreadable(IOException e) {
        return new UncheckedIOException("the job " + id + " cannot be read: " + FileTrouble.describe(e), e);
    }

    /** Where the output and the error of each task are: {@code 0.out}, {@code 0.err} and so on. */
    public Path results() {
        return folder.resolve("results");
    }

    public synchronized Job.State state() {
        return loaded != null ? loaded.state() : summary.state();
    }

    /** Why it has ended by itself with tasks left, or an empty text. */
    public String stoppedBecause() {
        return state() == Job.State.ENDED ? JobStore.whyEnded(folder) : "";
    }

    /** The sum of its receipts. */
    public Fleet.Cost cost() {
        return fleet().cost();
    }

    Fleet fleet() {
        return shared.fleets().of(brief());
    }

    public synchronized List<ProviderSummary> providers() {
        return loaded != null ? loaded.providers() : summary.providers();
    }

    /** How many tasks have brought a result. */
    public synchronized int done() {
        return loaded != null ? loaded.done() : summary.done();
    }

    /** Null if it is over, if its scheduler knows better, or until the queue has looked at it. */
    public synchronized @Nullable Wait waiting() {
        boolean isExplained = loaded == null || (loaded.isSaved() && loaded.stage() != Stage.RUNNING);
        return isExplained && state() == Job.State.RUNNING && !wait.why().isEmpty() ? wait : null;
    }

    /** Whether it is over, and the node has yet to write its results to {@link Submission#out}. */
    public synchronized boolean isDelivering() {
        return delivery.isPending() && state() != Job.State.RUNNING && !isDue;
    }

    /** See {@link Job#view}. Reads the folder only for ends and lines that are asked for. */
    public synchronized Job.View view(int endsFrom, long linesFrom) {
        if (loaded != null) {
            Job.View view = loaded.view(endsFrom, linesFrom);
            return waiting() == null ? view : view.waitingFor(wait.why());
        }
        return new Job.View(
                summary.state(),
                count,
                count - summary.finished(),
                0,
                0,
                0,
                summary.state() == Job.State.RUNNING ? wait.why() : "",
                false,
                false,
                fleet().spentMicros(),
                endsFrom < summary.finished() ? storedEnds(endsFrom) : List.of(),
                lines.ever(),
                lines.from(linesFrom));
    }

    private List<TaskEnd> storedEnds(int from) {
        try {
            return JobStore.ends(brief(), folder, from);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    synchronized void tell(String line) {
        lines.add(line);
        if (loaded == null) {
            lines.store();
        }
    }

    /** Ends it: its machines are given back, and what they have not finished is lost. */
    public synchronized void end() throws IOException {
        if (isClosed || state() != Job.State.RUNNING) {
            return;
        }
        if (loaded != null) {
            loaded.end();
            return;
        }
        DurableFile.write(folder.resolve(Job.ENDED_FILE), "");
        read(order());
        recover();
    }

    /** Counts its retries since the node started. */
    public synchronized int retries() {
        return retries;
    }

    /** Ends it, unless it has been retried since {@link #retries} gave this number. */
    public synchronized void endRun(int run) throws IOException {
        if (run == retries) {
            end();
        }
    }

    /** Loads a job that has VMs from an earlier life of the node, or that was ended before its results were published. */
    synchronized void recover() throws IOException {
        boolean isOver = summary.state() != Job.State.RUNNING;
        if (loaded == null
                && !isClosed
                && ((isOver && isDue) || !fleet().present().isEmpty())) {
            Job unused = load();
        }
    }

    /** Gives it a scheduler and threads. */
    synchronized Job load() throws IOException {
        if (loaded == null) {
            JobOrder order = order();
            loaded = Job.start(order, folder, shared.fleets().of(order), shared.records(), shared.tickMillis(), lines);
            isDue = false;
            waitFor("");
        }
        return loaded;
    }

    /** Loads it, unless it was ended or deleted since the queue looked at it. */
    synchronized void start() throws IOException {
        if (!isClosed && state() == Job.State.RUNNING) {
            Job unused = load();
        }
    }

    /** Leaves the job to its folder if it is over and idle, or dormant. Returns whether it did. */
    synchronized boolean unloadIfIdle() throws IOException {
        Job job = loaded;
        if (job == null || isClosed || !job.closeIfIdle()) {
            return false;
        }
        waitFor(wait.why()); // from now on, unless it waits already
        loaded = null;
        useless = job.useless();
        lines.store();
        rest(job.order(), job.summary());
        return true;
    }

    /** Whether it has no VM and is renting none. */
    synchronized boolean isIdle() {
        return loaded == null || loaded.isIdle();
    }

    /** The job as the queue takes it, without offers. */
    synchronized JobQueue.Entry entry() {
        long memoryBytes = 2 * orderBytes + BYTES_PER_TASK * count;
        List<VmOffer> none = List.of();
        if (loaded == null) {
            return new JobQueue.Entry(
                    isDue ? Stage.DUE : Stage.STORED, demand, none, microsMax, useless, List.of(), memoryBytes);
        }
        // A pool may be without VMs on purpose.
        Stage stage = isPool ? Stage.RUNNING : loaded.stage();
        return new JobQueue.Entry(stage, demand, none, microsMax, loaded.useless(), loaded.reserving(), memoryBytes);
    }

    synchronized void waitFor(String why) {
        boolean isNew = loaded != null && wait.why().isEmpty();
        wait = new Wait(why, isNew ? System.currentTimeMillis() : wait.sinceMillis());
    }

    synchronized long orderBytes() {
        return orderBytes;
    }

    /** Whether it is over, has failed no delivery, and nothing has happened to it since a time. A queued or retried job may finish weeks after its submission. */
    synchronized boolean hasRestedSince(long millis) {
        return loaded == null
                && summary.state() != Job.State.RUNNING
                && lastActiveMillis < millis
                && !delivery.hasFailed();
    }

    /** Whether it is over, and only an order of its owner or its age can change anything. */
    synchronized boolean isAtRest() {
        return loaded == null && summary.state() != Job.State.RUNNING && !isDelivering();
    }

    /** Tells the owner now what would keep the results from {@link Submission#out}. */
    void warnAboutOut() {
        delivery.obstacle().ifPresent(why -> tell("warning: " + Delivery.problem(this, why)));
    }

    /** Whether it, or its command, may still write results to a folder. */
    boolean mayWriteTo(Path out) {
        return delivery.knows(out) && (delivery.isPending() || state() == Job.State.RUNNING);
    }

    /** Writes the results to {@link Submission#out} if that is due. A failure is reported once. */
    void deliver() {
        synchronized (delivery) {
            if (isDelivering()) {
                String problem = delivery.write(this, shared.fleets()::nameOf);
                if (!problem.isEmpty()) {
                    tell(problem);
                    shared.log().accept("job " + id + ": " + problem);
                }
                delivery.settle(!problem.isEmpty());
            }
        }
    }

    /**
     * Lets the tasks that have not succeeded wait again.
     *
     * @param inputs replace the job's; null keeps them
     */
    void retry(JobOrder next, @Nullable Path inputs) throws IOException {
        synchronized (delivery) {
            synchronized (this) {
                boolean unused = unloadIfIdle();
                if (loaded != null || isClosed || isDue || summary.state() == Job.State.RUNNING) {
                    throw new IOException("the job " + id + " is still releasing its VMs; try again in a minute");
                }
                int resuming = JobRetry.store(order(), next, inputs, folder);
                retries++;
                lines = new JobLines(folder);
                useless = List.of();
                wait = new Wait("", System.currentTimeMillis());
                read(next);
                if (resuming > 0) {
                    tell("tasks with a checkpoint from before the retry: " + resuming);
                }
            }
        }
    }

    /** Stops looking after it; its machines go on. Returns the job whose threads are still ending, if there is one. */
    synchronized @Nullable Job close() throws IOException {
        isClosed = true;
        if (loaded != null) {
            loaded.close();
        }
        return loaded;
    }

    /** Deletes its folder. */
    void delete() throws IOException {
        synchronized (delivery) {
            delivery.cancel();
            Job unused = close();
            // First, or a node that stops meanwhile would find a job without its end, and pay for it again.
            Files.deleteIfExists(folder.resolve(ORDER_FILE));
            JobFolder.delete(folder);
        }
    }
}
