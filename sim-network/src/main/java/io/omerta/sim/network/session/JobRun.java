package io.omerta.sim.network.session;

import io.omerta.protocol.job.JobAction;
import io.omerta.protocol.job.JobEvent;
import io.omerta.protocol.job.JobQueue;
import io.omerta.protocol.job.JobSettings;
import io.omerta.protocol.job.JobSettings.Option;
import io.omerta.protocol.job.Scheduler;
import io.omerta.protocol.job.TaskState;
import io.omerta.protocol.job.VmOffer;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.workload.JobRules;
import io.omerta.sim.network.workload.SessionsSpec.Job;
import io.omerta.sim.network.world.World;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One batch job: the simulator's host of the live node's {@link Scheduler}. A crash of the consumer destroys the scheduler, and a new
 * one starts from the saved task states.
 */
final class JobRun {
    /** The scheduler also gets a tick whenever something has happened. */
    private static final long LOOK_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How often it tries to fetch a result. */
    private static final long FETCH_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** @param number of the job in the scenario, from 0 */
    record Order(int number, long atNanos, Job job) {}

    private final JobWorld world;
    private final JobAccount account;
    private final Order order;
    private final int node;
    private final EventKernel kernel;
    private final Network network;
    private final MachineLives machines;
    private final JobMetrics metrics;
    private final JobRentals rentals;
    private final JobWork work;
    private final JobSettings settings;
    private final long lookNanos;
    private final Runnable changed;
    private final Deque<JobEvent> events = new ArrayDeque<>();
    private final Map<Integer, TaskState> saved = new TreeMap<>();
    private @Nullable Scheduler scheduler;
    private List<String> useless = List.of();

    /** Whether it is to have a scheduler while its node is up. */
    private boolean isLoaded;

    private long servedNanos = Long.MAX_VALUE;
    private long endedNanos = Long.MAX_VALUE;

    /**
     * @param isShared whether it has to look often, since providers hold a place only for a minute
     * @param changed is run after each of its steps
     */
    JobRun(JobWorld world, JobAccount account, Order order, boolean isShared, RandomStreams streams, Runnable changed) {
        this.world = world;
        this.account = account;
        this.order = order;
        this.node = account.node;
        this.network = world.network();
        this.kernel = network.kernel();
        this.machines = world.machines();
        this.lookNanos = isShared ? JobPlaces.STEP_NANOS : LOOK_NANOS;
        this.changed = changed;
        this.metrics = new JobMetrics(order.job.tasks());
        this.rentals = new JobRentals(world, account, order, metrics, new RentalNews());
        this.work = new JobWork(order.job, machines, world.providers(), metrics, stream(streams, "job.work"));
        this.settings = settings(
                world.rules(),
                order.job,
                rentals.lockNanos(),
                stream(streams, "job.verify").nextLong());
    }

    private RandomStream stream(RandomStreams streams, String purpose) {
        return order.number == 0 ? streams.stream(purpose) : streams.stream(purpose + ".others", order.number);
    }

    private static JobSettings settings(RuleSet protocol, Job job, long lockNanos, long seed) {
        JobRules rules = job.rules();
        List<Option> options = Stream.of(Option.values())
                .filter(option -> switch (option) {
                    case REROUTE -> rules.reroutes();
                    case SPARE_TRIES -> rules.tries() == 0;
                    case REPEAT_FAILED -> rules.repeatsFailed();
                    case REPEAT_SLOW -> rules.repeatsSlow();
                    case EXTEND -> true; // simulated tasks never hang
                    case DETACH, QUEUE -> false;
                })
                .toList();
        int usualTries = rules.microsMax() < Long.MAX_VALUE ? JobSettings.DEFAULT_TRIES : Integer.MAX_VALUE;
        return new JobSettings(
                job.tasks(),
                job.machines(),
                rules.tries() > 0 ? rules.tries() : usualTries,
                rules.microsMax(),
                TimeUnit.NANOSECONDS.toSeconds(lockNanos),
                rules.verifyShare(),
                seed,
                JobSettings.TICK_MILLIS,
                options,
                protocol);
    }

    private final class RentalNews implements JobRentals.Listener {
        @Override
        public void up(JobRental rental) {
            events.add(rental.rented());
            events.add(rentals.term(rental));
            machines.breakOff(rental.session, world.providers().lifeNanos(rental.provider));
            world.timers()
                    .after(
                            rental.provider,
                            world.providers().untilNoticeNanos(rental.provider),
                            () -> world.places().reclaim(rental.provider, rental.id));
            if (!world.providers().abusesNotices(rental.provider)) {
                servedNanos = Math.min(servedNanos, kernel.now());
            }
            wakeAfter(rental.endNanos - kernel.now(), rental);
        }

        @Override
        public void noticed(JobRental rental) {
            if (order.job.rules().sharing().hearsNotices()) {
                events.add(JobEvent.ofNotice(rental.id, rental.notice));
                drive();
            }
        }

        @Override
        public void lost(JobRental rental) {
            lose(rental);
        }

        @Override
        public void tell(JobEvent event) {
            events.add(event);
        }
    }

    /** @param isSole whether it starts as soon as it is submitted */
    void begin(boolean isSole) {
        isLoaded = isSole;
        if (order.atNanos == 0) {
            wake(null);
        } else {
            wakeAfter(order.atNanos, null);
        }
    }

    /** Whether it is submitted and has not ended. */
    boolean isOpen() {
        return kernel.now() >= order.atNanos && !hasEnded();
    }

    JobQueue.Entry entry(List<VmOffer> offers) {
        Scheduler running = scheduler;
        JobQueue.Stage unloaded = isLoaded ? JobQueue.Stage.SEEKING : JobQueue.Stage.STORED;
        return new JobQueue.Entry(
                running == null ? unloaded : running.stage(),
                "",
                offers,
                Long.MAX_VALUE,
                running == null ? useless : running.useless(),
                rentals.wanted(),
                0);
    }

    void load() {
        isLoaded = true;
        open();
    }

    void unloadIfDormant() {
        if (scheduler != null && scheduler.stage() == JobQueue.Stage.DORMANT) {
            useless = scheduler.useless();
            scheduler = null;
            isLoaded = false;
        }
    }

    void stepped(SessionKey key, Outcome outcome) {
        if (rentals.stepped(key, outcome)) {
            drive();
        }
    }

    /** Its node has not taken the command for a lock. */
    void neverLocks(Hash session) {
        rentals.close(session);
    }

    void crash() {
        scheduler = null;
        rentals.abandon();
    }

    private void wakeAfter(long nanos, @Nullable Object subject) {
        world.timers().after(node, nanos, () -> wake(subject));
    }

    private void wake(@Nullable Object subject) {
        if (scheduler == null && isLoaded && !hasEnded() && network.isUp(node)) {
            open();
        }
        if (subject instanceof JobWork.Run run) {
            work.on(run.rental().id).filter(run::equals).ifPresent(this::fetchResult);
        } else if (subject instanceof JobRental rental) {
            expire(rental);
        } else {
            look();
        }
    }

    private void open() {
        scheduler = new Scheduler(settings, saved.values());
        List<JobRental> present =
                rentals.open().stream().filter(JobRental::isInUse).toList();
        events.clear();
        events.add(new JobEvent.Opened(present.stream().map(JobRental::rented).toList()));
        present.forEach(rental -> events.add(rentals.term(rental)));
        present.stream()
                .filter(rental ->
                        rental.notice != null && order.job.rules().sharing().hearsNotices())
                .forEach(rental -> events.add(JobEvent.ofNotice(rental.id, rental.notice)));
        drive();
    }

    private void look() {
        if (network.isUp(node)) {
            rentals.advance();
            rentals.open().stream().filter(this::answers).forEach(this::fetchCheckpoint);
            drive();
        }
        if (!isOver()) {
            wakeAfter(lookNanos, null);
        }
    }

    private boolean answers(JobRental rental) {
        return machines.runs(rental.session) && world.reach().isOpen(node, rental.provider);
    }

    private void fetchCheckpoint(JobRental rental) {
        work.on(rental.id).flatMap(work::fetchCheckpoint).ifPresent(events::add);
    }

    private void fetchResult(JobWork.Run run) {
        long missingNanos = work.missingNanos(run);
        if (missingNanos > 0) { // it had to wait for a receipt, or is gone, which will show
            wakeAfter(Math.max(missingNanos, LOOK_NANOS), run);
        } else if (!answers(run.rental())) {
            wakeAfter(FETCH_NANOS, run);
        } else {
            events.add(work.end(run));
            drive();
        }
    }

    private void expire(JobRental rental) {
        drive(); // the last chance of an extension
        if (rental.isInUse() && rental.endNanos > kernel.now()) {
            wakeAfter(rental.endNanos - kernel.now(), rental);
        } else if (rental.isInUse()) {
            rentals.release(rental);
            lose(rental);
            drive();
        }
    }

    private void lose(JobRental rental) {
        fetchCheckpoint(rental);
        work.on(rental.id).ifPresent(work::lose);
        events.add(new JobEvent.Lost(rental.id, "its session has ended"));
    }

    private void drive() {
        Scheduler running = scheduler;
        if (running != null) {
            deliver(running);
            events.add(new JobEvent.Tick(rentals.spentMicros()));
            deliver(running);
            account.waitAt(running.awaited());
            if (running.status().isOver()) {
                endedNanos = Math.min(endedNanos, kernel.now());
                rentals.abandon();
            }
            boolean hasBacklog = running.status().waiting() > 0;
            rentals.lock(rental -> hasBacklog ? Long.MAX_VALUE : neededMillis(rental));
            deliver(running);
        }
        changed.run();
    }

    private long neededMillis(JobRental rental) {
        return TimeUnit.NANOSECONDS.toMillis(
                        work.on(rental.id).map(work::missingNanos).orElse(0L))
                + TimeUnit.NANOSECONDS.toMillis(LOOK_NANOS);
    }

    private void deliver(Scheduler running) {
        while (!events.isEmpty()) {
            running.on(World.clockMillis(kernel.now()), events.remove()).forEach(this::perform);
        }
    }

    private void perform(JobAction action) {
        if (action instanceof JobAction.Save save) {
            saved.put(save.state().task(), save.state());
        } else if (action instanceof JobAction.AskOffers) {
            events.add(new JobEvent.Offers(account.offers()));
        } else if (action instanceof JobAction.Rent rent) {
            rentals.rent(Integer.parseInt(rent.provider()));
        } else if (action instanceof JobAction.Extend extend) {
            rentals.inUse(extend.vm()).ifPresent(rental -> rentals.extend(rental, extend.seconds()));
        } else if (action instanceof JobAction.Release release) {
            work.on(release.vm()).ifPresent(work::stop);
            rentals.inUse(release.vm()).ifPresent(rentals::release);
        } else if (action instanceof JobAction.Start start
                && work.on(start.vm()).isEmpty()) {
            rentals.inUse(start.vm())
                    .map(rental -> work.start(start, rental))
                    .ifPresent(run -> wakeAfter(work.missingNanos(run), run));
        } else if (action instanceof JobAction.Stop stop) {
            work.on(stop.vm()).ifPresent(work::stop);
        } else if (action instanceof JobAction.Interrupt signal) {
            work.on(signal.vm())
                    .filter(run -> work.missingNanos(run) > 0)
                    .ifPresent(run -> interrupt(run, signal.graceMillis()));
        } else if (action instanceof JobAction.Finish finish) {
            metrics.finished(kernel.now(), finish.result(), work.workNanos(finish.task()));
        } else if (action instanceof JobAction.Rate rate) {
            account.rate(rate.provider(), rate.change());
        }
    }

    private void interrupt(JobWork.Run run, long graceMillis) {
        JobWork.Saving saving = work.interrupt(run, TimeUnit.MILLISECONDS.toNanos(graceMillis));
        world.timers().after(node, saving.nanos(), () -> {
            boolean arrives = scheduler != null && run.rental().isInUse() && answers(run.rental());
            work.saved(saving, arrives).ifPresent(events::add);
            if (arrives) {
                events.add(new JobEvent.Interrupted(
                        run.rental().id, run.start().task(), run.start().attempt(), true, ""));
                drive();
            }
        });
    }

    int node() {
        return node;
    }

    long submittedNanos() {
        return order.atNanos;
    }

    boolean hasHadAVm() {
        return servedNanos != Long.MAX_VALUE;
    }

    boolean hasEnded() {
        return endedNanos != Long.MAX_VALUE;
    }

    /** From its submission until its first VM ran, or until now. An abuser's VM does no work, and ends no wait. */
    long waitedNanos() {
        return Math.max(0, Math.min(servedNanos, kernel.now()) - order.atNanos);
    }

    /** From its submission until its end, or until now. */
    long tookNanos() {
        return Math.max(0, Math.min(endedNanos, kernel.now()) - order.atNanos);
    }

    /** Whether the job has ended, and every VM is given back and paid for. */
    boolean isOver() {
        return hasEnded() && rentals.open().isEmpty();
    }

    /** How many tasks the run had no time for. */
    int undone() {
        return hasEnded() ? 0 : metrics.undone();
    }

    JobMetrics metrics() {
        return metrics;
    }
}
