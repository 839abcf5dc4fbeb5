package io.omerta.sim.network.session;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.network.session.check.Interest;
import io.omerta.sim.network.session.check.SessionStep;
import io.omerta.sim.network.session.check.StepWatcher;
import io.omerta.sim.stats.DelayHistogram;
import io.omerta.sim.stats.Observation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What honest consumers see of the service: how many of their locks are made, and how long that takes. */
final class LockTimes implements StepWatcher {
    private static final double NANOS_PER_SECOND = 1e9;

    private final Map<Hash, Long> askedNanos = new LinkedHashMap<>();
    private final DelayHistogram delays = new DelayHistogram();
    private long asked;

    @Override
    public Interest interest(String transaction, ActorModel role) {
        return transaction.startsWith("00") && role.name().equals("Consumer")
                ? Interest.arrivals(state -> state.terminal() || state.name().equals("LOCKED"))
                        .andOn(Interest.Occasion.TRIGGER)
                : Interest.NONE;
    }

    @Override
    public void stepped(SessionStep step) {
        if (!step.isOf("00@2") || !step.key().role().equals("Consumer")) {
            return;
        }
        Hash session = step.key().session();
        if (step.input() instanceof MachineInput.Triggered triggered
                && triggered.trigger().equals("lock")) {
            asked++;
            askedNanos.put(session, step.timeNanos());
        }
        if (step.enters("Consumer", "LOCKED")) {
            Long since = askedNanos.remove(session);
            if (since != null) {
                delays.add(step.timeNanos() - since);
            }
        } else if (step.machine().state().terminal()) {
            askedNanos.remove(session);
        }
    }

    List<Observation> observations() {
        return List.of(
                Observation.share(
                        "locks.made",
                        "share of honest consumers' lock requests that succeeded",
                        asked == 0 ? Double.NaN : (double) delays.count() / asked),
                seconds("locks.median", "median time to lock for honest consumers", 0.5),
                seconds("locks.p99", "99th percentile of the time to lock for honest consumers", 0.99));
    }

    private Observation seconds(String name, String label, double probability) {
        return new Observation(name, label, "s", delays.quantileNanos(probability) / NANOS_PER_SECOND)
                .ofFinished(delays.count(), asked);
    }
}
