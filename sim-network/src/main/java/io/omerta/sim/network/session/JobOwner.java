package io.omerta.sim.network.session;

import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.SessionPayment;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.session.behaviour.Conduct;
import io.omerta.sim.network.session.owner.NodeOwner;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.workload.SessionsSpec.Job;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.ArrivalPanel;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.Undone;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A consumer with a job of many tasks. It rents from the providers that it knows and reaches, one machine of each; a machine does
 * one task after the other as long as its lock lasts, and is renewed for a task that outlasts the lock.
 * When one is lost, its task goes on elsewhere, from where it was last saved.
 * Locks follow each other in its account, so it makes them one after the other.
 */
final class JobOwner implements NodeOwner {
    /** After a provider let it down, it asks others first. */
    private static final long REST_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** How often it looks whether more machines can be had. */
    private static final long LOOK_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How often it tries to fetch a result. */
    private static final long FETCH_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Before a lock ends, its machine stops. */
    private static final long MARGIN_NANOS = TimeUnit.MINUTES.toNanos(2);

    private static final double HOUR_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final double MICROS = 1e6;

    private final int node;
    private final SessionsSpec spec;
    private final Job job;
    private final EventKernel kernel;
    private final Network network;
    private final SessionOwners owners;
    private final MachineLives machines;
    private final MachineReach reach;
    private final List<Integer> providers;
    private final int look;
    private final int ready;

    private final Deque<Task> waiting = new ArrayDeque<>();
    private final Map<Hash, Rental> rentals = new LinkedHashMap<>();

    /** By each of their sessions that is not paid for yet. */
    private final Map<Hash, Rental> unpaid = new LinkedHashMap<>();

    private final Map<Integer, Long> resting = new LinkedHashMap<>();
    private final List<Long> doneAt = new ArrayList<>();
    private @Nullable Hash locking;
    private int renewals;
    private long machineNanos;
    private int next;
    private int served;
    private int lost;
    private long lostNanos;
    private long savingNanos;
    private long paidMicros;

    JobOwner(
            int node,
            SessionsSpec spec,
            Job job,
            Network network,
            SessionPopulation population,
            SessionOwners owners,
            MachineLives machines,
            MachineReach reach) {
        this.node = node;
        this.spec = spec;
        this.job = job;
        this.kernel = network.kernel();
        this.network = network;
        this.owners = owners;
        this.machines = machines;
        this.reach = reach;
        this.providers = population.providersOf(node);
        this.look = kernel.eventType("job: look for machines", (target, source, a, b, c, body) -> look());
        this.ready = kernel.eventType("job: a task may be done", (target, source, a, b, c, rental) -> look(rental));
        for (int i = 0; i < job.tasks(); i++) {
            waiting.add(new Task(job.workNanos()));
        }
    }

    private static final class Task {
        private long leftNanos;

        Task(long leftNanos) {
            this.leftNanos = leftNanos;
        }
    }

    private static final class Rental {
        private final Hash session;
        private final int provider;
        private final RentalSessions sessions;
        private long untilNanos;
        private boolean isReleased;
        private boolean isUp;
        private @Nullable Task task;

        /** What the machine had worked when the task began. */
        private long beganNanos;

        Rental(Hash session, int provider, RentalSessions sessions, long untilNanos) {
            this.sessions = sessions;
            this.session = session;
            this.provider = provider;
            this.untilNanos = untilNanos;
        }
    }

    @Override
    public @Nullable Conduct conduct() {
        return null;
    }

    @Override
    public void begin() {
        look();
    }

    /** Whether all tasks are done, and every machine is given back and paid for. */
    boolean isOver() {
        return doneAt.size() == job.tasks() && rentals.isEmpty();
    }

    /** In version 1 it is not for lack of time that no task is done. */
    String undone() {
        return spec.isMetered() ? Undone.of(doneAt.size(), job.tasks(), "tasks") : "";
    }

    private void look() {
        if (network.isUp(node)) {
            rentals.values().forEach(this::advance);
        }
        rent();
        if (!isOver()) {
            kernel.schedule(kernel.now() + LOOK_NANOS, 0, look, node, 0, 0, 0, null);
        }
    }

    private void advance(Rental rental) {
        if (rental.isReleased) {
            rental.sessions.release();
        } else if (rental.sessions.advance(SessionWorkload.clockMillis(kernel.now()))) {
            renewals++;
        }
    }

    /** Renews one VM whose task outlasts its lock. */
    private void renew() {
        long amountMicros = spec.arrivals().amountMicros();
        for (Rental rental : rentals.values()) {
            if (locking == null
                    && rental.task != null
                    && rental.sessions.isDue(
                            SessionWorkload.clockMillis(kernel.now()),
                            TimeUnit.NANOSECONDS.toMillis(missingNanos(rental, rental.task))
                                    + TimeUnit.NANOSECONDS.toMillis(LOOK_NANOS))
                    && owners.canAfford(node, amountMicros)) {
                locking = rental.sessions.renew(amountMicros);
                unpaid.put(locking, rental);
                rental.untilNanos = lockEndNanos();
            }
        }
    }

    private long lockEndNanos() {
        return kernel.now() + spec.metered().lockNanos() - MARGIN_NANOS;
    }

    private long missingNanos(Rental rental, Task task) {
        return withSaving(task.leftNanos) - (machines.workedNanos(rental.session) - rental.beganNanos);
    }

    /** Makes the next lock: for a renewal, or for one more VM from the providers in turn if there is a task for it. */
    private void rent() {
        renew();
        long idle =
                rentals.values().stream().filter(rental -> rental.task == null).count();
        long amountMicros = spec.arrivals().amountMicros();
        if (locking != null
                || !network.isUp(node)
                || kernel.now() < spec.metered().fromNanos()
                || rentals.size() >= job.machines()
                || idle >= waiting.size()
                || !owners.canAfford(node, amountMicros)) {
            return;
        }
        for (int tried = 0; tried < providers.size(); tried++) {
            int provider = providers.get(next++ % providers.size());
            if (canAsk(provider)) {
                Hash session = owners.lock(node, provider, amountMicros);
                Rental rental = new Rental(
                        session,
                        provider,
                        new RentalSessions(session, node, provider, owners, machines, reach),
                        lockEndNanos());
                locking = session;
                rentals.put(session, rental);
                unpaid.put(session, rental);
                return;
            }
        }
    }

    private boolean canAsk(int provider) {
        return network.isUp(provider)
                && resting.getOrDefault(provider, 0L) <= kernel.now()
                && rentals.values().stream().noneMatch(rental -> rental.provider == provider);
    }

    @Override
    public void stepped(SessionKey key, MachineInput input, Outcome outcome) {
        Rental rental = unpaid.get(key.session());
        if (rental == null || !key.role().equals("Consumer")) {
            return;
        }
        rental.sessions.stepped(key, outcome.next());
        switch (key.transaction() + "." + outcome.next().state().name()) {
            case "01@2.METERED" -> {
                if (!rental.isUp) {
                    rental.isUp = true;
                    served++;
                    work(rental, true);
                }
            }
            case "01@2.ENDED" -> lose(rental);
            case "00@2.LOCKED" -> lockedOrNot(key.session());
            case "00@2.FAILED", "00@2.ABANDONED", "00@2.UNWANTED" -> {
                rest(rental.provider);
                close(key.session(), rental);
                lockedOrNot(key.session());
            }
            case "02@2.PAID", "02@2.UNCLOSED" -> {
                paidMicros += SessionPayment.micros(outcome.next());
                close(key.session(), rental);
                rent();
            }
            default -> {}
        }
    }

    private void close(Hash session, Rental rental) {
        unpaid.remove(session);
        rental.sessions.over(session);
        lose(rental); // a closing may be the first news that a machine is gone
        if (!unpaid.containsValue(rental)) {
            rentals.remove(rental.session);
            machineNanos += machines.workedNanos(rental.session);
        }
        if (isOver()) {
            kernel.stop();
        }
    }

    /** Its node has not taken the command for a lock; it tries again when it next looks. */
    void neverLocks(Hash session) {
        Rental rental = unpaid.get(session);
        if (rental != null) {
            locking = null;
            close(session, rental);
        }
    }

    private void lockedOrNot(Hash session) {
        if (locking != null && locking.equals(session)) {
            locking = null;
            rent();
        }
    }

    /** Gives a VM the next task, or releases it. A new VM takes any task, a used one only what fits its lock. */
    private void work(Rental rental, boolean isNew) {
        Task task = waiting.poll();
        if (task != null
                && withSaving(task.leftNanos)
                        <= (isNew ? EventKernel.MAX_TIME_NANOS : rental.untilNanos) - kernel.now()) {
            rental.task = task;
            rental.beganNanos = machines.workedNanos(rental.session);
            kernel.schedule(kernel.now() + withSaving(task.leftNanos), 0, ready, node, 0, 0, 0, rental);
            return;
        }
        if (task != null) {
            waiting.addFirst(task);
        }
        rental.isReleased = true;
        rental.sessions.release();
    }

    /** {@link Long#MAX_VALUE} if it takes longer than that. */
    private long withSaving(long workNanos) {
        long times = job.checkpointNanos() == 0 ? 0 : (workNanos - 1) / job.checkpointNanos();
        return times > 0 && job.savingNanos() > (Long.MAX_VALUE - workNanos) / times
                ? Long.MAX_VALUE
                : workNanos + times * job.savingNanos();
    }

    private void look(@Nullable Object body) {
        if (!(body instanceof Rental rental) || rental.task == null) {
            return; // its machine was lost
        }
        long missing = missingNanos(rental, rental.task);
        if (missing > 0) { // it had to wait for a receipt, or is gone, which will show
            kernel.schedule(kernel.now() + Math.max(missing, LOOK_NANOS), 0, ready, node, 0, 0, 0, rental);
            return;
        }
        if (!machines.runs(rental.session) || !reach.isOpen(node, rental.provider)) {
            kernel.schedule(kernel.now() + FETCH_NANOS, 0, ready, node, 0, 0, 0, rental);
            return;
        }
        savingNanos += withSaving(rental.task.leftNanos) - rental.task.leftNanos;
        rental.task = null;
        doneAt.add(kernel.now());
        work(rental, false);
    }

    /** A session has ended. Unless another one has the VM, what was not saved is lost. */
    private void lose(Rental rental) {
        Task task = rental.task;
        if (task == null || rental.sessions.goesOn()) {
            return;
        }
        rental.task = null;
        long worked = machines.workedNanos(rental.session) - rental.beganNanos;
        long saved = 0;
        if (job.checkpointNanos() > 0) {
            long times = Math.min(
                    worked / (job.checkpointNanos() + job.savingNanos()), (task.leftNanos - 1) / job.checkpointNanos());
            saved = times * job.checkpointNanos();
            savingNanos += times * job.savingNanos();
            lostNanos -= times * job.savingNanos();
        }
        lost++;
        lostNanos += worked - saved;
        task.leftNanos -= saved;
        waiting.addFirst(task);
        rest(rental.provider);
    }

    private void rest(int provider) {
        resting.put(provider, kernel.now() + REST_NANOS);
    }

    List<Observation> observations() {
        boolean done = doneAt.size() == job.tasks();
        return List.of(
                new Observation("job.done", "tasks completed", "", doneAt.size()),
                new Observation(
                        "job.time",
                        "time to complete all tasks",
                        "h",
                        done ? doneAt.get(doneAt.size() - 1) / HOUR_NANOS : Double.NaN),
                new Observation("job.cost", "total cost of VMs", "cr", paidMicros / MICROS),
                new Observation(
                        "job.cost_per_hour",
                        "cost per hour of useful work",
                        "cr/h",
                        paidMicros / MICROS / (doneAt.size() * job.workNanos() / HOUR_NANOS)),
                new Observation("job.machines", "VMs rented and booted", "", served),
                new Observation("job.renewals", "session renewals", "", renewals),
                new Observation("job.machine_time", "running time of paid VMs", "h", machineNanos / HOUR_NANOS),
                new Observation("job.machines_lost", "VMs lost while running a task", "", lost),
                new Observation("job.work_lost", "work lost with VMs", "h", lostNanos / HOUR_NANOS),
                new Observation("job.saving", "time spent on checkpoints", "h", savingNanos / HOUR_NANOS));
    }

    Panel panel() {
        return ArrivalPanel.of(
                "job",
                "Tasks done over time",
                "Share of the job's tasks completed, by time since its start.",
                "tasks done",
                "tasks",
                doneAt.stream().mapToLong(Long::longValue).toArray(),
                job.tasks());
    }
}
