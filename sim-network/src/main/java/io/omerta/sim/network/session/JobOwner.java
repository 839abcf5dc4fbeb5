package io.omerta.sim.network.session;

import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.SessionPayment;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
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
 * one task after the other as long as its lock lasts. When one is lost, its task goes on elsewhere, from where it was last saved.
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
    private final Map<Integer, Long> resting = new LinkedHashMap<>();
    private final List<Long> doneAt = new ArrayList<>();
    private boolean isLocking;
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
        private final long untilNanos;
        private boolean isLocked;
        private boolean isUp;
        private @Nullable Task task;

        /** What the machine had worked when the task began. */
        private long beganNanos;

        Rental(Hash session, int provider, long untilNanos) {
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
        rent();
        if (doneAt.size() < job.tasks()) {
            kernel.schedule(kernel.now() + LOOK_NANOS, 0, look, node, 0, 0, 0, null);
        }
    }

    /** Rents one more machine from the providers in turn, if there is a task for it. */
    private void rent() {
        long idle =
                rentals.values().stream().filter(rental -> rental.task == null).count();
        long amountMicros = spec.arrivals().amountMicros();
        if (isLocking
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
                isLocking = true;
                Hash session = owners.lock(node, provider, amountMicros);
                rentals.put(
                        session,
                        new Rental(
                                session, provider, kernel.now() + spec.metered().lockNanos() - MARGIN_NANOS));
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
        Rental rental = rentals.get(key.session());
        if (rental == null || !key.role().equals("Consumer")) {
            return;
        }
        switch (key.transaction() + "." + outcome.next().state().name()) {
            case "01@2.METERED" -> {
                if (!rental.isUp) {
                    rental.isUp = true;
                    served++;
                    work(rental);
                }
            }
            case "01@2.LEAVING", "01@2.SETTLING", "01@2.ENDED" -> lose(rental);
            case "00@2.LOCKED" -> {
                if (!rental.isLocked) {
                    rental.isLocked = true;
                    lockedOrNot();
                }
            }
            case "00@2.FAILED", "00@2.ABANDONED", "00@2.UNWANTED" -> {
                rest(rental.provider);
                rentals.remove(rental.session);
                lockedOrNot();
            }
            case "02@2.PAID", "02@2.UNCLOSED" -> {
                paidMicros += SessionPayment.micros(outcome.next());
                // A closing may be the first news that a machine is gone.
                lose(rental);
                rentals.remove(rental.session);
                rent();
                if (isOver()) {
                    kernel.stop();
                }
            }
            default -> {}
        }
    }

    /** Its node has not taken the command for a lock; it tries again when it next looks. */
    void neverLocks(Hash session) {
        if (rentals.remove(session) != null) {
            isLocking = false;
        }
    }

    private void lockedOrNot() {
        isLocking = false;
        rent();
    }

    /** Gives a machine the next task, or back if there is none that it can still do. */
    private void work(Rental rental) {
        Task task = waiting.poll();
        if (task != null && withSaving(task.leftNanos) <= rental.untilNanos - kernel.now()) {
            rental.task = task;
            rental.beganNanos = machines.workedNanos(rental.session);
            kernel.schedule(kernel.now() + withSaving(task.leftNanos), 0, ready, node, 0, 0, 0, rental);
            return;
        }
        if (task != null) {
            waiting.addFirst(task);
        }
        command(rental, "stop", new Value.EnumMember("DONE"));
    }

    private void command(Rental rental, String trigger, Value argument) {
        SessionKey key = new SessionKey("01@2", rental.session, "Consumer");
        owners.command(node, new SessionCommand.Trigger(key, trigger, List.of(argument)), 0);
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
        long worked = machines.workedNanos(rental.session) - rental.beganNanos;
        long missing = withSaving(rental.task.leftNanos) - worked;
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
        work(rental);
    }

    /** A machine is gone, or about to be: what was not saved is lost. */
    private void lose(Rental rental) {
        Task task = rental.task;
        if (task == null) {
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
                new Observation("job.done", "tasks that are done", "", doneAt.size()),
                new Observation(
                        "job.time",
                        "from the beginning until all tasks were done",
                        "h",
                        done ? doneAt.get(doneAt.size() - 1) / HOUR_NANOS : Double.NaN),
                new Observation("job.cost", "paid for all machines", "cr", paidMicros / MICROS),
                new Observation(
                        "job.cost_per_hour",
                        "paid for an hour of work that counted",
                        "cr/h",
                        paidMicros / MICROS / (doneAt.size() * job.workNanos() / HOUR_NANOS)),
                new Observation("job.machines", "machines that were rented and came up", "", served),
                new Observation("job.machines_lost", "machines that were lost with a task on them", "", lost),
                new Observation("job.work_lost", "work that was lost with machines", "h", lostNanos / HOUR_NANOS),
                new Observation("job.saving", "time in which states were saved", "h", savingNanos / HOUR_NANOS));
    }

    Panel panel() {
        return ArrivalPanel.of(
                "job",
                "Tasks done over time",
                "Share of a job's tasks that was done so long after its beginning.",
                "tasks done",
                "tasks",
                doneAt.stream().mapToLong(Long::longValue).toArray(),
                job.tasks());
    }
}
