package io.omerta.node.swarm;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Watches when a job's VMs end, and extends them while they have work. It extends only if the job has a spending limit or its tasks
 * have a time limit: otherwise a task that hangs would empty the account.
 */
final class RentalTimes {
    /** A provider may need two hours to accept the lock of a stranger. */
    private static final long LEAD_MILLIS_MAX = 3 * 3_600_000;

    private static final long AGAIN_MILLIS = 20_000;
    private static final long STEP_SECONDS_MIN = 60;

    /** What is known of one VM. */
    private static final class Rental {
        volatile long endMillis = Long.MAX_VALUE;
        volatile String problem = "";
        long againMillis;
        long pendingMicros;

        @Nullable
        CompletableFuture<String> pending;
    }

    private final long seconds;
    private final boolean renews;
    private final LongSupplier nowMillis;
    private final Consumer<String> say;
    private final Map<String, Rental> rentals = new ConcurrentHashMap<>();
    private double longestSeconds;

    RentalTimes(JobOrder order, LongSupplier nowMillis, Consumer<String> say) {
        this.nowMillis = nowMillis;
        this.seconds = order.machine().path("seconds").asLong(3_600);
        this.renews = order.microsMax() < Long.MAX_VALUE || order.plan().taskSeconds() > 0;
        this.say = say;
    }

    private Rental of(Fleet.Machine machine) {
        return rentals.computeIfAbsent(machine.id(), id -> new Rental());
    }

    /**
     * To be called again and again by the thread that also rents, so that no money is promised twice.
     *
     * @param freeMicros what is left of the spending limit
     */
    void look(List<Fleet.Machine> machines, LongSupplier freeMicros) {
        for (Fleet.Machine machine : machines) {
            Rental rental = of(machine);
            if (rental.pending != null && rental.pending.isDone()) {
                String problem = rental.pending.join();
                rental.pending = null;
                report(machine, problem);
            }
            machine.term().ifPresent(term -> {
                rental.endMillis = term.endMillis();
                if (rental.pending == null
                        && nowMillis.getAsLong() >= rental.againMillis
                        && leftMillis(machine) < Math.min(seconds * 500, LEAD_MILLIS_MAX)) {
                    extend(machine, term.microsPerHour(), freeMicros.getAsLong());
                }
            });
        }
    }

    private void extend(Fleet.Machine machine, long microsPerHour, long freeMicros) {
        long microsPerSecond = (microsPerHour + 3_599) / 3_600;
        long step = Math.min(
                Math.max(seconds, STEP_SECONDS_MIN),
                microsPerSecond == 0 ? Long.MAX_VALUE : freeMicros / microsPerSecond);
        if (!renews) {
            report(
                    machine,
                    "the job has neither --sum nor --task-time; to add time: omerta machine extend " + machine.id()
                            + " --time 1h");
        } else if (step < STEP_SECONDS_MIN) {
            report(machine, "more time would exceed --sum");
        } else {
            of(machine).pendingMicros = step * microsPerSecond;
            of(machine).pending = machine.extend(step);
        }
    }

    private void report(Fleet.Machine machine, String problem) {
        Rental rental = of(machine);
        if (problem.isEmpty()) {
            say.accept("the VM " + machine.id() + " is renewed");
        } else {
            rental.againMillis = nowMillis.getAsLong() + AGAIN_MILLIS;
            if (rental.problem.isEmpty()) {
                say.accept("the VM " + machine.id() + " is not renewed past its --time: " + problem);
            }
        }
        rental.problem = problem;
    }

    /** What the extensions that are under way may cost. For the thread that looks. */
    long pendingMicros(List<Fleet.Machine> machines) {
        return machines.stream()
                .map(this::of)
                .filter(rental -> rental.pending != null)
                .mapToLong(rental -> rental.pendingMicros)
                .sum();
    }

    long leftMillis(Fleet.Machine machine) {
        return of(machine).endMillis - nowMillis.getAsLong();
    }

    /** Notes how long a task has run. */
    synchronized void took(double taskSeconds) {
        longestSeconds = Math.max(longestSeconds, taskSeconds);
    }

    /** Whether a VM will end sooner than the longest task so far would. */
    synchronized boolean isTooShort(Fleet.Machine machine) {
        return (!renews || !of(machine).problem.isEmpty()) && leftMillis(machine) / 1e3 < longestSeconds;
    }
}
