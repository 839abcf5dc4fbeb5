package io.omerta.sim.network.session;

import io.omerta.protocol.job.JobEvent;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.rental.Notice;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.SessionPayment;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.world.World;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Rents, renews and pays for a simulated job's VMs, one per provider. Locks follow each other in an account, so they are made in turn. */
final class JobRentals {

    private static final String NO_MONEY = "the balance does not cover a lock";

    /** Told what becomes of rentals. */
    interface Listener {
        void up(JobRental rental);

        void noticed(JobRental rental);

        void lost(JobRental rental);

        void tell(JobEvent event);
    }

    private final int node;
    private final SessionsSpec spec;
    private final EventKernel kernel;
    private final SessionOwners owners;
    private final MachineLives machines;
    private final MachineReach reach;
    private final JobAccount account;
    private final JobPlaces places;
    private final String prefix;
    private final JobMetrics metrics;
    private final Listener listener;
    private final long amountMicros;
    private final long marginNanos;
    private final Deque<Integer> wanted = new ArrayDeque<>();
    private final Map<String, JobRental> open = new LinkedHashMap<>();

    /** By each of their sessions that is not paid for yet. */
    private final Map<Hash, JobRental> unpaid = new LinkedHashMap<>();

    private int count;

    JobRentals(JobWorld world, JobAccount account, JobRun.Order order, JobMetrics metrics, Listener listener) {
        this.node = account.node;
        this.account = account;
        this.spec = world.spec();
        this.kernel = world.network().kernel();
        this.owners = world.owners();
        this.machines = world.machines();
        this.reach = world.reach();
        this.places = world.places();
        this.metrics = metrics;
        this.listener = listener;
        this.prefix = order.number() + ".vm";
        this.amountMicros = spec.arrivals().amountMicros();
        this.marginNanos = order.job().rules().microsMax() < Long.MAX_VALUE
                ? TimeUnit.MILLISECONDS.toNanos(world.rules().get(ProtocolRule.AHEAD_MAX))
                : 0;
    }

    /** How long one lock lasts, in time or in money. */
    long lockNanos() {
        return Math.min(spec.metered().lockNanos(), (long)
                (3_600e9 * amountMicros / spec.arrivals().hourlyRateMicros()));
    }

    /** The providers at which it is about to take a place. */
    List<String> wanted() {
        return wanted.stream().map(String::valueOf).toList();
    }

    Collection<JobRental> open() {
        return open.values();
    }

    Optional<JobRental> inUse(String vm) {
        return Optional.ofNullable(open.get(vm)).filter(JobRental::isInUse);
    }

    long spentMicros() {
        return metrics.paidMicros
                + open.values().stream()
                        .mapToLong(rental -> Math.max(0, rental.microsMax - rental.paidMicros))
                        .sum();
    }

    void rent(int provider) {
        wanted.add(provider);
    }

    /** Forgets the rentals under way. */
    void abandon() {
        wanted.clear();
        open.values().forEach(rental -> rental.isReleased |= !rental.isUp);
    }

    void release(JobRental rental) {
        rental.isReleased = true;
        rental.sessions.release();
    }

    JobEvent.Term term(JobRental rental) {
        return new JobEvent.Term(
                rental.id, World.clockMillis(rental.endNanos), spec.arrivals().hourlyRateMicros());
    }

    void extend(JobRental rental, long seconds) {
        boolean isCovered = rental.lockEndNanos - marginNanos > rental.endNanos || owners.canAfford(node, amountMicros);
        if (isCovered) {
            rental.endNanos += TimeUnit.SECONDS.toNanos(seconds);
            rental.microsMax += seconds * ((spec.arrivals().hourlyRateMicros() + 3_599) / 3_600);
            listener.tell(term(rental));
        }
        listener.tell(new JobEvent.Extended(rental.id, isCovered ? "" : NO_MONEY));
    }

    /** Takes the next step of each renewal and release. */
    void advance() {
        for (JobRental rental : open.values()) {
            if (rental.isReleased) {
                rental.sessions.release();
            } else if (rental.sessions.advance(World.clockMillis(kernel.now()))) {
                metrics.renewals++;
            }
        }
    }

    /** Makes the next lock: for a VM that is needed beyond its present one, or else for a new VM. */
    void lock(ToLongFunction<JobRental> neededMillis) {
        for (JobRental rental : open.values()) {
            if (account.locking == null
                    && rental.isInUse()
                    && rental.sessions.isDue(World.clockMillis(kernel.now()), neededMillis.applyAsLong(rental))
                    && owners.canAfford(node, amountMicros)) {
                locks(rental.sessions.renew(amountMicros), rental);
            }
        }
        while (account.locking == null && !wanted.isEmpty()) {
            int provider = wanted.remove();
            if (places.free(provider, node) == 0) {
                listener.tell(new JobEvent.NotRented(Integer.toString(provider), false, "it is taken"));
            } else if (owners.canAfford(node, amountMicros)) {
                Hash session = owners.lock(node, provider, amountMicros);
                JobRental rental = new JobRental(
                        prefix + count++,
                        session,
                        provider,
                        new RentalSessions(session, node, provider, owners, machines, reach));
                rental.microsMax = amountMicros;
                open.put(rental.id, rental);
                places.take(provider, node, rental.id, new Tenancy(rental));
                locks(session, rental);
            } else {
                listener.tell(new JobEvent.NotRented(Integer.toString(provider), true, NO_MONEY));
            }
        }
    }

    private final class Tenancy implements JobPlaces.Tenant {
        private final JobRental rental;

        Tenancy(JobRental rental) {
            this.rental = rental;
        }

        @Override
        public void noticed(@Nullable Notice notice) {
            rental.notice = notice;
            if (rental.isInUse()) {
                listener.noticed(rental);
            }
        }

        @Override
        public void ended(Notice notice) {
            if (rental.isUp) {
                machines.breakOff(rental.session, 0);
                noticed(notice);
            } else if (!rental.isReleased) {
                release(rental);
                listener.tell(new JobEvent.NotRented(Integer.toString(rental.provider), false, "it was taken back"));
            }
        }

        @Override
        public boolean isGone() {
            return (rental.isUp || rental.isReleased) && !machines.holds(rental.session);
        }
    }

    private void locks(Hash session, JobRental rental) {
        account.locking = session;
        unpaid.put(session, rental);
        rental.lockEndNanos = kernel.now() + lockNanos();
    }

    /** True if the step has changed anything for the job. */
    boolean stepped(SessionKey key, Outcome outcome) {
        JobRental rental = unpaid.get(key.session());
        if (rental == null || !key.role().equals("Consumer")) {
            return false;
        }
        rental.sessions.stepped(key, outcome.next());
        switch (key.transaction() + "." + outcome.next().state().name()) {
            case "01@2.METERED" -> {
                if (rental.isUp) {
                    return false;
                }
                up(rental);
            }
            case "01@2.ENDED" -> ended(rental);
            case "00@2.LOCKED" -> locked(key.session());
            case "00@2.FAILED" -> close(key.session());
            case "02@3.PAID", "02@3.UNCLOSED" -> {
                long micros = SessionPayment.micros(outcome.next());
                rental.paidMicros += micros;
                metrics.paidMicros += micros;
                places.paid(rental.provider, micros);
                close(key.session());
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private void up(JobRental rental) {
        rental.isUp = true;
        rental.endNanos = kernel.now() + Math.max(0, lockNanos() - marginNanos);
        metrics.booted++;
        places.runs(rental.provider, rental.id);
        if (rental.isReleased) {
            release(rental);
        } else {
            listener.up(rental);
        }
    }

    private void locked(Hash session) {
        if (account.locking != null && account.locking.equals(session)) {
            account.locking = null;
        }
    }

    /** A session is paid for, or its lock was never made. */
    void close(Hash session) {
        JobRental rental = unpaid.remove(session);
        if (rental == null) {
            return;
        }
        locked(session);
        rental.sessions.over(session);
        ended(rental); // a closing may be the first news that a VM is gone
        if (!unpaid.containsValue(rental)) {
            open.remove(rental.id);
            places.gone(rental.provider, rental.id);
            metrics.machineNanos += machines.workedNanos(rental.session);
        }
    }

    private void ended(JobRental rental) {
        if (rental.isReleased || rental.sessions.goesOn()) {
            return;
        }
        rental.isReleased = true;
        if (rental.isUp) {
            listener.lost(rental);
        } else {
            listener.tell(new JobEvent.NotRented(Integer.toString(rental.provider), false, "it did not start"));
        }
    }
}
