package io.omerta.node.swarm;

import io.omerta.node.file.FileTrouble;
import io.omerta.protocol.job.JobAction;
import io.omerta.protocol.job.JobEvent;
import io.omerta.protocol.job.JobQueue;
import io.omerta.protocol.job.JobSettings;
import io.omerta.protocol.job.JobStatus;
import io.omerta.protocol.job.Scheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Drives the {@link Scheduler} of one job: reports events to it one at a time, and performs its actions in order. Whatever waits for the
 * network has a thread of its own. For use by several threads.
 */
public final class Job implements AutoCloseable {
    private record Pending(JobAction action, Function<String, Blame> blames) {}

    /** How a job stands, for its owner. */
    public enum State {
        RUNNING,
        /** Each task has ended, or was given up. */
        DONE,
        /** Its owner has ended it, or its money was used up. */
        ENDED
    }

    /**
     * How a job stands.
     *
     * @param running tasks that machines have begun, or were given beforehand
     * @param coming machines that are being rented
     * @param waitingFor why there are no more machines, or an empty text
     * @param isHandedOver whether the machines have all that is left to do
     * @param isAlone whether they also go on without this node
     * @param ends from the one that was asked for on
     * @param lines what has happened, from the one that was asked for on
     */
    public record View(
            State state,
            int count,
            int waiting,
            int running,
            int machines,
            int coming,
            String waitingFor,
            boolean isHandedOver,
            boolean isAlone,
            long spentMicros,
            List<TaskEnd> ends,
            long linesEver,
            List<String> lines) {
        View waitingFor(String why) {
            return new View(
                    state,
                    count,
                    waiting,
                    running,
                    machines,
                    coming,
                    why,
                    isHandedOver,
                    isAlone,
                    spentMicros,
                    ends,
                    linesEver,
                    lines);
        }
    }

    static final int FAILURES_MAX = 5;
    static final String ENDED_FILE = "ended";
    private static final String OUT_OF_MONEY = "the rest of the spending limit pays for no VM";

    private final JobOrder order;
    private final Fleet fleet;
    private final ProviderRecords records;
    private final JobStore store;
    private final JobSettings settings;
    private final Scheduler scheduler;
    private final JobMarket market;
    private final Worker.Shared shared;
    private final Handover handover = new Handover(this::tell);
    private final EventLog log = new EventLog();
    private final JobLines lines;
    private final ExecutorService threads = Executors.newCachedThreadPool(this::newThread);
    private final Map<String, Worker> workers = new LinkedHashMap<>();
    private final Set<String> cannotUnpack = new HashSet<>();

    /** Actions that wait because the disk has refused an earlier one. */
    private final Deque<Pending> pending = new ArrayDeque<>();

    /** A job that is opened after its end only completes its results, and rates no provider again. */
    private final boolean wasOver;

    private String diskProblem = "";
    private boolean unwanted;
    private volatile boolean closed;

    private Job(JobOrder order, Path folder, Fleet fleet, ProviderRecords records, long tickMillis, JobLines lines)
            throws IOException {
        this.lines = lines;
        this.order = order;
        this.fleet = fleet;
        this.records = records;
        this.store = new JobStore(order, folder);
        this.unwanted = store.isEnded();
        this.wasOver = unwanted || store.finished() == order.count();
        this.settings = order.settings(store.isPool(), order.policy().verify() > 0 ? store.seed() : 0, tickMillis);
        this.scheduler = new Scheduler(settings, store.book().states());
        this.market = new JobMarket(this, fleet, records);
        this.shared = new Worker.Shared(
                fleet,
                new TaskScript(order),
                new TaskFiles(order, store.files(), this::tell),
                new AttemptResults(store.files()),
                new Silences(fleet, this::tell),
                tickMillis);
    }

    /**
     * Starts a job, or resumes a stored one.
     *
     * @param folder of the job, which also takes its results
     * @param tickMillis how often it looks after its VMs
     */
    static Job start(JobOrder order, Path folder, Fleet fleet, ProviderRecords records, long tickMillis)
            throws IOException {
        return start(order, folder, fleet, records, tickMillis, new JobLines(folder));
    }

    /** The same, and adds to the lines that the job had when it was last loaded. */
    static Job start(JobOrder order, Path folder, Fleet fleet, ProviderRecords records, long tickMillis, JobLines lines)
            throws IOException {
        Job job = new Job(order, folder, fleet, records, tickMillis, lines);
        job.open(folder);
        return job;
    }

    /** The same for a job that shares its providers' records with no other. */
    static Job start(JobOrder order, Path folder, Fleet fleet, long tickMillis) throws IOException {
        return start(order, folder, fleet, new ProviderRecords(folder.resolve("providers"), line -> {}), tickMillis);
    }

    private synchronized void open(Path folder) {
        if (wasOver) {
            fleet.present().forEach(Fleet.Machine::release); // the node may have stopped before it could
            report(new JobEvent.Opened(List.of()));
            report(new JobEvent.Cancelled());
            return;
        }
        log.open(folder, new EventLog.Header(settings, store.book().states()));
        report(new JobEvent.Opened(fleet.present().stream().map(this::add).toList()));
        threads.execute(this::lead);
    }

    Thread newThread(Runnable task) {
        Thread thread = new Thread(task, "swarm " + order.id());
        thread.setDaemon(true);
        return thread;
    }

    private JobEvent.Rented add(Fleet.Machine machine) {
        Worker worker = new Worker(this, shared, machine);
        workers.put(machine.id(), worker);
        store.book().count(ProviderTally.Entry.rented(worker.provider()));
        threads.execute(worker::work);
        return new JobEvent.Rented(machine.id(), worker.provider());
    }

    private void lead() {
        long begunNanos = System.nanoTime();
        do {
            try {
                long tick = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos) / shared.tickMillis();
                look(tick);
            } catch (IOException | RuntimeException e) {
                tell(String.valueOf(e.getMessage()));
            }
        } while (pause(shared.tickMillis()) && (state() == State.RUNNING || !isSaved()));
    }

    private void look(long tick) throws IOException {
        List<Worker> present;
        boolean isGrowing;
        synchronized (this) {
            drain();
            if (isSaved()) {
                List.copyOf(workers.values())
                        .forEach(worker -> worker.watch().changes().forEach(this::report));
                workers.values().forEach(worker -> worker.watch().news().ifPresent(this::tell));
                report(new JobEvent.Tick(fleet.spentMicros()));
            }
            present = List.copyOf(workers.values());
            isGrowing = scheduler.status().renting() > 0;
        }
        shared.silences().look(present.stream().map(Worker::machine).toList(), tick);
        List<Worker> usable = new ArrayList<>();
        for (Worker worker : present) {
            if (shared.silences().trouble(worker.machine()).isEmpty()) {
                usable.add(worker);
            } else {
                worker.machine().interrupt();
            }
        }
        if (order.away() && !isGrowing) {
            handover.look(usable.stream().map(Worker::machine).toList(), tick);
            usable.stream().filter(worker -> !worker.machine().isSilent()).forEach(Worker::handOver);
        }
    }

    /** Tasks that fail at one provider only may need what it never promised, so that is no reason to complain. */
    synchronized void report(JobEvent event) {
        report(event, provider -> Blame.PRIVATE);
    }

    /** @param blames for the failures that the scheduler enters after this event, by provider */
    private void report(JobEvent event, Function<String, Blame> blames) {
        if (closed) {
            return;
        }
        long nowMillis = fleet.nowMillis();
        List<JobAction> actions = scheduler.on(nowMillis, event);
        log.add(new EventLog.Step(nowMillis, event, actions));
        for (JobAction action : actions) {
            if (action instanceof JobAction.Save save) {
                store.book().save(save.state()); // all before the first other action, so that one sync serves them
            } else if (!wasOver || action instanceof JobAction.Finish) {
                pending.add(new Pending(action, blames));
            }
        }
        drain();
        if (state() != State.RUNNING) {
            log.close();
        }
    }

    private void drain() {
        try {
            for (store.book().sync();
                    !closed && !pending.isEmpty();
                    store.book().sync()) {
                try {
                    perform(pending.getFirst());
                } catch (RuntimeException e) {
                    tell(pending.getFirst().action() + " has failed: "
                            + e); // later actions must still release their VMs
                }
                pending.removeFirst();
            }
            diskProblem = "";
        } catch (IOException e) {
            diskProblem = "the job waits until its progress can be saved: " + FileTrouble.describe(e);
        }
    }

    private void perform(Pending next) throws IOException {
        JobAction action = next.action();
        if (action instanceof JobAction.AskOffers) {
            threads.execute(market::askOffers);
        } else if (action instanceof JobAction.Rent rent) {
            market.expect(rent);
            threads.execute(() -> market.rent(rent));
        } else if (action instanceof JobAction.Extend extend) {
            at(extend.vm(), worker -> worker.watch().extend(extend.seconds()));
        } else if (action instanceof JobAction.AcceptPrice accept) {
            at(accept.vm(), worker -> worker.watch().acceptPrice(accept.microsPerHour()));
        } else if (action instanceof JobAction.Release release) {
            at(release.vm(), this::release);
        } else if (action instanceof JobAction.Start start) {
            store.prepare(start);
            at(start.vm(), worker -> worker.start(new Attempt(start.task(), start.attempt()), start.checkpoint()));
        } else if (action instanceof JobAction.Stop stop) {
            at(stop.vm(), worker -> worker.stop(new Attempt(stop.task(), stop.attempt())));
        } else if (action instanceof JobAction.Interrupt order) {
            at(order.vm(), worker -> worker.interrupt(new Attempt(order.task(), order.attempt()), order.graceMillis()));
        } else if (action instanceof JobAction.GaveBack back) {
            store.book().count(ProviderTally.Entry.notice(back.provider()));
        } else if (action instanceof JobAction.Withdraw back) {
            at(back.vm(), worker -> worker.withdraw(new Attempt(back.task(), back.attempt())));
        } else if (action instanceof JobAction.Finish finish) {
            if (finish.result().succeeded()) {
                shared.files().tidy(finish.task());
            }
            store.finish(finish.task(), finish.result());
        } else if (action instanceof JobAction.Rate rate) {
            records.add(rate.provider(), rate.change(), next.blames().apply(rate.provider()), order.sinceMillis());
            if (rate.change().wrongResults() > 0) {
                store.book()
                        .count(ProviderTally.Entry.outvoted(
                                rate.provider(), rate.change().wrongResults()));
            }
        } else if (action instanceof JobAction.Say say) {
            tell(say.line());
        } else if (action instanceof JobAction.OutOfMoney) {
            store.markEnded(OUT_OF_MONEY);
            unwanted = true;
            tell(OUT_OF_MONEY
                    + (isPool()
                            ? ""
                            : "; to run the remaining tasks: omerta swarm retry " + order.id() + " --sum CREDITS"));
        }
    }

    private void at(String vm, Consumer<Worker> action) {
        Optional.ofNullable(workers.get(vm)).ifPresent(action);
    }

    private void release(Worker worker) {
        worker.close();
        workers.remove(worker.machine().id());
        worker.machine().release();
    }

    synchronized void rented(Fleet.Machine machine) {
        if (!closed) {
            report(add(machine));
            at(machine.id(), worker -> worker.watch().changes().forEach(this::report));
        }
    }

    synchronized void ended(Worker worker, JobEvent.Ended end) {
        if (worker.has(new Attempt(end.task(), end.attempt()))) {
            worker.watch().changes().forEach(this::report); // a VM that has just died must not get the next task
            store.book().count(ProviderTally.Entry.of(worker.provider(), end));
            report(end);
        }
    }

    synchronized void lost(Worker worker, String why) {
        worker.watch().changes().forEach(this::report); // it may have ended by a notice
        if (worker.isBusy() && scheduler.isLoss(worker.machine().id())) {
            store.book().count(ProviderTally.Entry.lost(worker.provider()));
        }
        Blame blame = worker.machine().blame();
        report(
                new JobEvent.Lost(worker.machine().id(), why),
                provider -> provider.equals(worker.provider()) ? blame : Blame.PRIVATE);
    }

    /** Inputs that no provider can unpack are bad input, which ends the job. */
    synchronized void cannotUnpack(String provider, String why) throws IOException {
        tell(why);
        cannotUnpack.add(provider);
        if (cannotUnpack.containsAll(market.offering())
                && workers.values().stream().map(Worker::provider).allMatch(cannotUnpack::contains)) {
            end(why);
        }
    }

    /** Whether all that was reported is on the disk. */
    synchronized boolean isSaved() {
        return diskProblem.isEmpty();
    }

    synchronized boolean wantsVms() {
        return !closed && scheduler.status().wantsVms();
    }

    synchronized void tell(String line) {
        lines.add(line);
    }

    /** Waits; gives false if the thread is to end. */
    boolean pause(long millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
            return !closed;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Whether it belongs to a {@link Pool}. */
    public boolean isPool() {
        return store.isPool();
    }

    /** The VM of each running task. */
    synchronized Map<Integer, String> placement() {
        return scheduler.placement();
    }

    /** Changes the number of VMs. Of a surplus, those are released first that are not to be kept. */
    void resize(int size, Set<String> keep) {
        report(new JobEvent.Resized(size, List.copyOf(keep)));
    }

    /** What is to be done. */
    public JobOrder order() {
        return order;
    }

    /** Where the output and the error of each task are: {@code 0.out}, {@code 0.err} and so on. */
    public Path results() {
        return store.files().results();
    }

    /** The sum of its receipts. */
    public Fleet.Cost cost() {
        return fleet.cost();
    }

    public synchronized List<ProviderSummary> providers() {
        return store.book().providers();
    }

    /** Whether it has no VM and is renting none. */
    synchronized boolean isIdle() {
        return workers.isEmpty()
                && scheduler.status().renting() == 0
                && fleet.present().isEmpty();
    }

    synchronized JobQueue.Stage stage() {
        return scheduler.stage();
    }

    /** See {@link Scheduler#useless}. */
    synchronized List<String> useless() {
        return scheduler.useless();
    }

    /** See {@link Scheduler#awaited}. */
    synchronized List<String> awaited() {
        return closed ? List.of() : scheduler.awaited();
    }

    /** See {@link JobMarket#reserving}. */
    List<String> reserving() {
        return market.reserving();
    }

    /** How many tasks have brought a result. */
    synchronized int done() {
        return store.done();
    }

    synchronized JobSummary summary() {
        return store.summary(unwanted);
    }

    /** Closes a job of which nothing is lost by that: it is over or dormant, and all is on the disk. Returns whether it did. */
    synchronized boolean closeIfIdle() throws IOException {
        boolean canRest = state() != State.RUNNING || (stage() == JobQueue.Stage.DORMANT && !isPool());
        if (!canRest || !isSaved() || !isIdle()) {
            return false;
        }
        close();
        return true;
    }

    public synchronized State state() {
        return store.state(unwanted);
    }

    /**
     * How it stands.
     *
     * @param endsFrom how many ends are known already
     * @param linesFrom how many lines are
     */
    public synchronized View view(int endsFrom, long linesFrom) {
        JobStatus status = scheduler.status();
        List<Worker> busy = workers.values().stream().filter(Worker::isBusy).toList();
        boolean isHandedOver = order.away()
                && isSaved()
                && status.waiting() == 0
                && status.vms() == workers.size()
                && busy.stream()
                        .allMatch(worker -> worker.isHandedOver()
                                && handover.isDecided(worker.machine().id()));
        return new View(
                state(),
                order.count(),
                status.waiting(),
                status.running(),
                status.vms(),
                status.renting(),
                state() == State.RUNNING ? waitingFor(status) : "",
                isHandedOver,
                isHandedOver
                        && busy.stream()
                                .allMatch(worker ->
                                        handover.goesOn(worker.machine().id())),
                fleet.spentMicros(),
                store.ends(endsFrom),
                lines.ever(),
                lines.from(linesFrom));
    }

    private String waitingFor(JobStatus status) {
        return Stream.of(
                        diskProblem,
                        shared.files().uploads(),
                        status.held() == 0 ? "" : "results held until the last check: " + status.held(),
                        status.vms() == 0 && status.renting() > 0 ? market.step() : status.waitingFor(),
                        status.waitingFor().isEmpty() ? "" : market.turns())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /** Ends it: its machines are given back, and what they have not finished is lost. */
    public void end() throws IOException {
        end("");
    }

    private synchronized void end(String why) throws IOException {
        if (state() == State.RUNNING) {
            store.markEnded(why);
            unwanted = true;
            report(new JobEvent.Cancelled());
            List.copyOf(workers.values()).forEach(this::release); // even if a full disk holds the actions up
        }
    }

    /** Stops looking after it; its machines go on, and so does the job when the node starts again. */
    @Override
    public synchronized void close() throws IOException {
        closed = true;
        for (Worker worker : workers.values()) {
            worker.close();
            worker.machine().interrupt();
        }
        threads.shutdownNow();
        log.close();
        store.close();
    }

    /** After {@link #close}: waits until its threads no longer write to its folder, or until a time of {@link System#nanoTime}. */
    void awaitThreads(long untilNanos) throws InterruptedException {
        threads.awaitTermination(untilNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    }
}
