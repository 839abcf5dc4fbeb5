package io.omerta.node.swarm;

import io.omerta.node.identity.ShortPeerId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A job that is being done: one thread rents machines while there are tasks for them, and each machine has a thread that gives it task
 * after task. For use by several threads.
 */
public final class Job implements AutoCloseable {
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
            List<String> lines) {}

    /** Between two questions for offers while there is none. */
    private static final int PLACES_TICKS = 6;

    private static final long PENNILESS_NANOS = 120_000_000_000L;
    static final int FAILURES_MAX = 5;
    private static final int LINES_MAX = 500;
    static final String ENDED_FILE = "ended";

    private final JobOrder order;
    private final Path folder;
    private final Path results;
    private final TaskBook book;
    private final TaskFiles files;
    private final RentalTimes times;
    private final Worker.Shared shared;
    private final Fleet fleet;
    private final Silences silences;
    private final Handover handover;
    private final long tickMillis;
    private final Map<String, Fleet.Machine> machines = new LinkedHashMap<>();
    private final List<Fleet.Place> renting = new ArrayList<>();
    private final ProviderChoice providers;
    private final Deque<String> lines = new ArrayDeque<>();
    private final List<Thread> threads = new ArrayList<>();
    private final long begunAt = System.nanoTime();
    private long linesEver;
    private String waitingFor = "";
    private int machinesMax;
    private long placesAt = System.nanoTime();
    private long pennilessSince;

    /** What was last said of a machine that is being rented: on a slow line the first takes minutes. */
    private volatile String step = "";

    private volatile boolean closed;
    private volatile boolean unwanted;

    private Job(JobOrder order, Path folder, Fleet fleet, long tickMillis) throws IOException {
        this.order = order;
        this.folder = folder;
        this.results = Files.createDirectories(folder.resolve("results"));
        this.book = new TaskBook(order.count(), order.tries(), folder.resolve("tasks"));
        TaskScript script = new TaskScript(order);
        this.files = new TaskFiles(order, new JobFolder(results));
        this.times = new RentalTimes(order, fleet::nowMillis, this::tell);
        this.providers = new ProviderChoice(tickMillis);
        this.machinesMax = isPool() ? 0 : order.machines();
        this.fleet = fleet;
        this.silences = new Silences(fleet, this::tell);
        this.handover = new Handover(book, script, this::tell);
        this.tickMillis = tickMillis;
        this.shared = new Worker.Shared(order.plan(), book, script, files, silences, times, tickMillis);
        this.unwanted = Files.exists(folder.resolve(ENDED_FILE));
    }

    /**
     * Begins a job, or goes on with one of an earlier life.
     *
     * @param folder of the job, where its results are to be, too
     * @param tickMillis how often it looks after its machines
     */
    static Job start(JobOrder order, Path folder, Fleet fleet, long tickMillis) throws IOException {
        Job job = new Job(order, folder, fleet, tickMillis);
        if (job.isOver()) {
            fleet.present().forEach(Fleet.Machine::release); // the earlier life may not have got so far
        } else {
            job.run(job::lead, "swarm " + order.id());
        }
        return job;
    }

    private synchronized void run(Runnable task, String name) {
        threads.removeIf(thread -> !thread.isAlive());
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    private boolean isOver() {
        return closed || unwanted || book.isDone();
    }

    /** Whether the job still uses a VM. */
    synchronized boolean wants(Fleet.Machine machine) {
        return !closed && !unwanted && machines.containsKey(machine.id());
    }

    /** Whether it belongs to a {@link Pool}. */
    public boolean isPool() {
        return Files.exists(folder.resolve(Pool.MARK_FILE));
    }

    /** The VM of each running task. */
    Map<Integer, String> placement() {
        return book.placement();
    }

    /** Changes the number of VMs. Of a surplus, those are released first that are not to be kept. */
    void resize(int size, Set<String> keep) throws IOException {
        List<Fleet.Machine> surplus;
        synchronized (this) {
            machinesMax = size;
            surplus = machines.values().stream()
                    .sorted(Comparator.comparing(machine -> !keep.contains(machine.id())))
                    .skip(size)
                    .toList();
            surplus.forEach(machine -> machines.remove(machine.id()));
        }
        surplus.forEach(Fleet.Machine::release);
        for (Fleet.Machine machine : surplus) {
            book.lost(machine.id());
        }
    }

    private synchronized boolean needsMore() {
        return !isOver() && machines.size() < machinesMax;
    }

    synchronized void tell(String line) {
        lines.addLast(line);
        linesEver++;
        if (lines.size() > LINES_MAX) {
            lines.removeFirst();
        }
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

    private void lead() {
        boolean resumed = false;
        while (!isOver()) {
            try {
                if (!resumed) {
                    resume();
                    resumed = true;
                }
                look();
            } catch (IOException | RuntimeException e) {
                tell(String.valueOf(e.getMessage()));
            }
            if (!pause(tickMillis)) {
                return;
            }
        }
    }

    /** Goes on with the machines that an earlier life has rented. */
    private void resume() throws IOException {
        List<Fleet.Machine> present = fleet.present();
        for (String machine : book.machines()) {
            if (present.stream().noneMatch(each -> each.id().equals(machine))) {
                lose(machine, "it is over");
            }
        }
        for (Fleet.Machine machine : present) {
            tell("resuming with the VM " + machine.id());
            add(machine);
            run(() -> work(machine), "swarm VM " + machine.id());
        }
    }

    private synchronized void add(Fleet.Machine machine) {
        machines.put(machine.id(), machine);
    }

    private void look() throws IOException {
        List<Fleet.Machine> present;
        int wanted;
        synchronized (this) {
            present = present();
            wanted = Math.min(machinesMax - machines.size() - renting.size(), book.waiting() - renting.size());
        }
        silences.look(present, tick());
        present.stream().filter(machine -> !silences.trouble(machine).isEmpty()).forEach(Fleet.Machine::interrupt);
        times.look(present, this::freeMicros);
        boolean cannotGrow = wanted <= 0;
        if (wanted > 0 && System.nanoTime() - placesAt >= 0) {
            int begun = rentMore(wanted);
            cannotGrow = begun == 0;
            placesAt = System.nanoTime() + (begun == 0 ? ticks(PLACES_TICKS) : 0);
        }
        if (order.away() && cannotGrow) {
            handover.look(
                    allMachines().stream()
                            .filter(machine -> silences.trouble(machine).isEmpty())
                            .toList(),
                    tick(),
                    files::stage);
        }
    }

    /** None while more are being rented, or inputs are being sent. */
    private synchronized List<Fleet.Machine> allMachines() {
        return renting.isEmpty() && machines.values().stream().allMatch(files::isReady) ? present() : List.of();
    }

    /** What is left of the spending limit after all that VMs may still cost. */
    private long freeMicros() {
        long promised;
        synchronized (this) {
            promised = renting.stream().mapToLong(Fleet.Place::micros).sum();
        }
        return order.microsMax() - promised - times.pendingMicros(present()) - fleet.spentMicros();
    }

    /** Begins to rent up to so many machines, where the job has the fewest; gives how many. */
    private int rentMore(int wanted) throws IOException {
        List<Fleet.Place> places = fleet.places();
        long free = freeMicros();
        int begun = 0;
        synchronized (this) {
            waitingFor = providers.whyNone(places);
            for (; begun < wanted; begun++) {
                Fleet.Place place = providers.best(places, Math.max(0, free), renting, present());
                if (place == null) {
                    if (providers.best(places, Long.MAX_VALUE, renting, present()) != null) {
                        waitingFor = "another VM may cost more than is left of the spending limit, since all"
                                + " of its --time counts";
                        endIfPenniless();
                    }
                    break;
                }
                free -= place.micros();
                renting.add(place);
                run(() -> rent(place), "swarm rents");
                waitingFor = "";
            }
        }
        return begun;
    }

    private long tick() {
        return (System.nanoTime() - begunAt) / ticks(1);
    }

    private long ticks(int count) {
        return TimeUnit.MILLISECONDS.toNanos(count * tickMillis);
    }

    /** Bills that are still open may leave something of the sum. */
    private void endIfPenniless() throws IOException {
        if (!machines.isEmpty() || !renting.isEmpty()) {
            pennilessSince = 0;
        } else if (pennilessSince == 0) {
            pennilessSince = System.nanoTime();
        } else if (System.nanoTime() - pennilessSince > PENNILESS_NANOS) {
            tell("the rest of the spending limit pays for no VM"
                    + (isPool()
                            ? ""
                            : "; to run the remaining tasks: omerta swarm retry " + order.id() + " --sum CREDITS"));
            end();
        }
    }

    private void rent(Fleet.Place place) {
        String name = ShortPeerId.of(place.provider()).hex();
        Fleet.Machine machine;
        try {
            machine = fleet.rent(place.provider(), line -> {
                if (!needsMore()) {
                    throw new UncheckedIOException(new IOException("it is no longer needed"));
                }
                step = name + ": " + line;
            });
        } catch (IOException | RuntimeException e) {
            synchronized (this) {
                renting.remove(place);
                if (needsMore()) {
                    providers.notRented(place.provider(), e);
                    tell(name + ": no VM: " + e.getMessage());
                }
            }
            return;
        }
        synchronized (this) {
            renting.remove(place);
            providers.rented();
            pennilessSince = 0;
            if (machines.size() < machinesMax) {
                add(machine);
            }
        }
        tell(name + ": the VM " + machine.id() + " is ready");
        work(machine);
    }

    /** Gives a machine one task after another, until none is left, or it is lost. */
    private void work(Fleet.Machine machine) {
        try {
            new Worker(this, shared, machine).work();
        } catch (IOException e) {
            tell("the job's progress cannot be saved: " + e.getMessage());
        } finally {
            if (!closed) {
                machine.release();
            }
            synchronized (this) {
                machines.remove(machine.id());
            }
        }
    }

    void giveUp(Fleet.Machine machine, String why) throws IOException {
        synchronized (this) {
            providers.backOff(machine.provider());
        }
        lose(machine.id(), why);
    }

    private void lose(String machine, String why) throws IOException {
        List<Attempt> begun = book.lost(machine);
        tell("the VM " + machine + " is lost: " + why
                + (begun.isEmpty()
                        ? ""
                        : "; restarting elsewhere: task "
                                + String.join(
                                        ", ",
                                        begun.stream()
                                                .map(each -> "" + each.task())
                                                .toList())));
    }

    /** What is to be done. */
    public JobOrder order() {
        return order;
    }

    /** Where the output and the error of each task are: {@code 0.out}, {@code 0.err} and so on. */
    public Path results() {
        return results;
    }

    /** The sum of its receipts. */
    public Fleet.Cost cost() {
        return fleet.cost();
    }

    /** Whether it has no VM and is renting none. */
    boolean isIdle() {
        synchronized (this) {
            if (!machines.isEmpty() || !renting.isEmpty()) {
                return false;
            }
        }
        return fleet.present().isEmpty();
    }

    /** Closes a job that is over, so that its next start repeats the tasks that have not succeeded. */
    void closeForRetry() throws IOException {
        closed = true;
        book.retry();
        Files.deleteIfExists(folder.resolve(ENDED_FILE));
        close();
    }

    public State state() {
        return book.isDone() ? State.DONE : unwanted ? State.ENDED : State.RUNNING;
    }

    /**
     * How it stands.
     *
     * @param endsFrom how many ends are known already
     * @param linesFrom how many lines are
     */
    public synchronized View view(int endsFrom, long linesFrom) {
        long skipped = Math.max(0, linesFrom - (linesEver - lines.size()));
        return new View(
                state(),
                order.count(),
                book.waiting(),
                book.running(),
                machines.size(),
                renting.size(),
                whyNoMore(),
                order.away() && handover.isOver(),
                order.away() && handover.isAlone(),
                fleet.spentMicros(),
                book.ends(endsFrom),
                linesEver,
                lines.stream().skip(skipped).toList());
    }

    private String whyNoMore() {
        if (machines.isEmpty() && !renting.isEmpty() && !step.isEmpty()) {
            return step;
        }
        return book.waiting() > renting.size() && machines.size() + renting.size() < machinesMax ? waitingFor : "";
    }

    /** Ends it: its machines are given back, and what they have not finished is lost. */
    public void end() throws IOException {
        if (state() == State.RUNNING) {
            Files.write(folder.resolve(ENDED_FILE), new byte[0]);
            unwanted = true;
            // Not left to their threads: one that is just beginning a task would not notice before that is over.
            present().forEach(Fleet.Machine::release);
        }
    }

    private synchronized List<Fleet.Machine> present() {
        return List.copyOf(machines.values());
    }

    /** Stops looking after it; its machines go on, and so does the job in the next life. */
    @Override
    public void close() throws IOException {
        closed = true;
        present().forEach(Fleet.Machine::interrupt);
        synchronized (this) {
            threads.forEach(Thread::interrupt);
        }
        book.close();
    }
}
