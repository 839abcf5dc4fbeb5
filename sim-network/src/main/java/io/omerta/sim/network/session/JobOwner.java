package io.omerta.sim.network.session;

import io.omerta.protocol.job.JobAction;
import io.omerta.protocol.job.JobEvent;
import io.omerta.protocol.job.JobSettings;
import io.omerta.protocol.job.JobSettings.Option;
import io.omerta.protocol.job.ProviderRecord;
import io.omerta.protocol.job.Scheduler;
import io.omerta.protocol.job.TaskState;
import io.omerta.protocol.job.VmOffer;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.network.session.behaviour.Conduct;
import io.omerta.sim.network.session.owner.NodeOwner;
import io.omerta.sim.network.workload.JobRules;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.workload.SessionsSpec.Job;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Panel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A consumer with a batch job: the simulator's host of the live node's {@link Scheduler}. A crash of the consumer destroys the
 * scheduler, and a new one starts from the saved task states.
 */
final class JobOwner implements NodeOwner, NodeLifecycle {
    /** The scheduler also gets a tick whenever something has happened. */
    private static final long LOOK_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How often it tries to fetch a result. */
    private static final long FETCH_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final int node;
    private final SessionsSpec spec;
    private final EventKernel kernel;
    private final Network network;
    private final MachineLives machines;
    private final MachineReach reach;
    private final JobProviders providers;
    private final JobMetrics metrics;
    private final JobRentals rentals;
    private final JobWork work;
    private final JobSettings settings;
    private final int wake;
    private final Deque<JobEvent> events = new ArrayDeque<>();
    private final Map<Integer, TaskState> saved = new TreeMap<>();
    private final Map<String, ProviderRecord> records = new TreeMap<>();
    private @Nullable Scheduler scheduler;
    private boolean hasEnded;

    JobOwner(
            int node,
            SessionsSpec spec,
            Job job,
            Network network,
            SessionPopulation population,
            SessionOwners owners,
            MachineLives machines,
            MachineReach reach,
            RandomStreams streams) {
        this.node = node;
        this.spec = spec;
        this.kernel = network.kernel();
        this.network = network;
        this.machines = machines;
        this.reach = reach;
        this.providers = new JobProviders(population.providersOf(node), job.badProviders(), streams);
        this.metrics = new JobMetrics(job.tasks());
        this.rentals = new JobRentals(node, spec, job, kernel, owners, machines, reach, metrics, new RentalNews());
        this.work = new JobWork(job, machines, providers, metrics, streams.stream("job.work"));
        this.settings =
                settings(job, rentals.lockNanos(), streams.stream("job.verify").nextLong());
        this.wake = kernel.eventType("job: timer", (target, source, a, b, c, body) -> wake(body));
    }

    private static JobSettings settings(Job job, long lockNanos, long seed) {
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
                options);
    }

    private final class RentalNews implements JobRentals.Listener {
        @Override
        public void up(JobRental rental) {
            events.add(rental.rented());
            events.add(rentals.term(rental));
            machines.breakOff(rental.session, providers.lifeNanos(rental.provider));
            wakeAfter(rental.endNanos - kernel.now(), rental);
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

    @Override
    public @Nullable Conduct conduct() {
        return null;
    }

    @Override
    public void begin() {
        wake(null);
    }

    @Override
    public void stepped(SessionKey key, MachineInput input, Outcome outcome) {
        if (rentals.stepped(key, outcome)) {
            drive();
        }
    }

    /** Its node has not taken the command for a lock. */
    void neverLocks(Hash session) {
        rentals.close(session);
    }

    @Override
    public void onCrash(int crashed, boolean durableStateLost) {
        if (crashed == node) {
            scheduler = null;
            rentals.abandon();
        }
    }

    private void wakeAfter(long nanos, @Nullable Object subject) {
        if (nanos <= EventKernel.MAX_TIME_NANOS - kernel.now()) {
            kernel.schedule(kernel.now() + nanos, 0, wake, node, 0, 0, 0, subject);
        }
    }

    private void wake(@Nullable Object subject) {
        if (scheduler == null && !hasEnded && network.isUp(node)) {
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
        drive();
    }

    private void look() {
        if (network.isUp(node)) {
            rentals.advance();
            rentals.open().stream().filter(this::answers).forEach(this::fetchCheckpoint);
            drive();
        }
        if (!isOver()) {
            wakeAfter(LOOK_NANOS, null);
        }
    }

    private boolean answers(JobRental rental) {
        return machines.runs(rental.session) && reach.isOpen(node, rental.provider);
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
        if (running != null && spec.isMetered()) {
            deliver(running);
            events.add(new JobEvent.Tick(rentals.spentMicros()));
            deliver(running);
            hasEnded = running.status().isOver();
            if (hasEnded) {
                rentals.abandon();
            }
            boolean hasBacklog = running.status().waiting() > 0;
            rentals.lock(rental -> hasBacklog ? Long.MAX_VALUE : neededMillis(rental));
            deliver(running);
        }
        if (isOver()) {
            kernel.stop();
        }
    }

    private long neededMillis(JobRental rental) {
        return TimeUnit.NANOSECONDS.toMillis(
                        work.on(rental.id).map(work::missingNanos).orElse(0L))
                + TimeUnit.NANOSECONDS.toMillis(LOOK_NANOS);
    }

    private void deliver(Scheduler running) {
        while (!events.isEmpty()) {
            running.on(SessionWorkload.clockMillis(kernel.now()), events.remove())
                    .forEach(this::perform);
        }
    }

    private void perform(JobAction action) {
        if (action instanceof JobAction.Save save) {
            saved.put(save.state().task(), save.state());
        } else if (action instanceof JobAction.AskOffers) {
            events.add(new JobEvent.Offers(offers()));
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
        } else if (action instanceof JobAction.Finish finish) {
            metrics.finished(kernel.now(), finish.result(), work.workNanos(finish.task()));
        } else if (action instanceof JobAction.Rate rate) {
            records.merge(rate.provider(), rate.change(), ProviderRecord::plus);
        }
    }

    private List<VmOffer> offers() {
        return providers.offering().stream()
                .filter(provider -> kernel.now() >= spec.metered().fromNanos()
                        && network.isUp(provider)
                        && reach.isOpen(node, provider))
                .map(provider ->
                        rentals.offer(provider, records.getOrDefault(Integer.toString(provider), ProviderRecord.NONE)))
                .toList();
    }

    /** Whether the job has ended, and every VM is given back and paid for. */
    boolean isOver() {
        return hasEnded && rentals.open().isEmpty();
    }

    /** What the run had no time for. Version 1 does no task in any time. */
    String undone() {
        return spec.isMetered() && !hasEnded ? metrics.undone() : "";
    }

    List<Observation> observations() {
        return metrics.observations();
    }

    Panel panel() {
        return metrics.panel();
    }
}
