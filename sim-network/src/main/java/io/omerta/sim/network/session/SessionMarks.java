package io.omerta.sim.network.session;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.network.session.check.Interest;
import io.omerta.sim.network.session.check.SessionStep;
import io.omerta.sim.network.session.check.StepWatcher;
import io.omerta.sim.stats.Observation;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.LongSupplier;

/** What happened how often, so that a run in which nothing happened does not pass for one in which nothing went wrong. */
final class SessionMarks implements StepWatcher {
    /** All states that {@link #stepped} asks for. */
    private static final Interest COUNTED =
            Interest.arrivalsIn("LOCKED", "SERVING", "RUNNING", "RUNNING_OUT", "ENDED", "PAID", "CLOSED", "FAILED");

    private final boolean runsMachines;
    private final LongSupplier nowNanos;

    /** When the locks that owners have ordered are due, as far as they are not counted yet. */
    private final PriorityQueue<Long> dueNanos = new PriorityQueue<>();

    private long begun;
    private long locked;
    private long failed;
    private final Set<Hash> served = new LinkedHashSet<>();
    private long retired;
    private long attested;
    private long settled;
    private long paid;
    private long timeouts;
    private long crashes;
    private long steps;

    /** @param runsMachines whether sessions go beyond the lock; else a provider serves under one as soon as it relies on it */
    SessionMarks(boolean runsMachines, LongSupplier nowNanos) {
        this.runsMachines = runsMachines;
        this.nowNanos = nowNanos;
    }

    /** An owner orders a lock. Its session has begun only once the delay is over. */
    void beginsIn(long delayNanos) {
        dueNanos.add(nowNanos.getAsLong() + delayNanos);
        countDue();
    }

    private long countDue() {
        while (!dueNanos.isEmpty() && dueNanos.peek() <= nowNanos.getAsLong()) {
            dueNanos.remove();
            begun++;
        }
        return begun;
    }

    boolean anyBegan() {
        return countDue() > 0;
    }

    void crashed() {
        crashes++;
    }

    /** An honest machine that has begun took an input. */
    void took(MachineInput input) {
        steps++;
        if (input instanceof MachineInput.Expired) {
            timeouts++;
        }
    }

    @Override
    public Interest interest(String transaction, ActorModel role) {
        return role.name().equals("Witness") ? Interest.NONE : COUNTED;
    }

    @Override
    public void stepped(SessionStep step) {

        if (!step.isArrival()) {
            return;
        }
        failed += step.failsLock() ? 1 : 0;
        if (step.isOf("00@2")) {
            locked += step.enters("Consumer", "LOCKED") ? 1 : 0;
            if (!runsMachines && step.enters("Provider", "SERVING")) {
                served.add(step.key().session());
            }
        } else if (step.isOf("01@2")) {
            if (step.enters("Provider", "RUNNING") || step.enters("Provider", "RUNNING_OUT")) {
                served.add(step.key().session());
            }
            attested += step.enters("Consumer", "ENDED") ? 1 : 0;
        } else if (step.isOfClosing()) {
            settled += step.enters("Consumer", "PAID") ? 1 : 0;
            paid += step.enters("Provider", "CLOSED") ? 1 : 0;
        }
    }

    List<Observation> observations() {
        return List.of(
                count("sessions.begun", "sessions begun", countDue()),
                count("sessions.locked", "locks made", locked),
                count("sessions.served", "final locks that a provider serves under", retired + served.size()),
                count("sessions.failed", "locks that failed, refused ones included", failed),
                count("sessions.attested", "sessions attested", attested),
                count("sessions.settled", "settlements that the consumer recorded", settled),
                count("sessions.paid", "settlements that the provider recorded", paid),
                count("sessions.timeouts", "timeouts that fired", timeouts),
                count("sessions.crashes", "crashes of nodes", crashes),
                count("sessions.steps", "state machine steps", steps));
    }

    private static Observation count(String name, String label, long value) {
        return Observation.count(name, label, value);
    }

    @Override
    public void retire(Hash session) {
        if (served.remove(session)) {
            retired++;
        }
    }
}
