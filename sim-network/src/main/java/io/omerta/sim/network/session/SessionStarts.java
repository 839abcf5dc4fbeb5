package io.omerta.sim.network.session;

import io.omerta.protocol.wire.Hash;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.workload.Recovery;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.workload.WorkloadSpec;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Undone;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** When sessions begin, and between whom: as they arrive, at given times, and after the last fault. */
final class SessionStarts {
    /** Learns of each session that begins. */
    interface Listener {
        void begins(int consumer, int provider, Hash session);
    }

    private final SessionsSpec spec;
    private final @Nullable Recovery recovery;
    private final EventKernel kernel;
    private final NodePopulation nodes;
    private final SessionPopulation population;
    private final SessionOwners owners;
    private final Listener listener;
    private final int[] consumers;
    private final int arrival;
    private final int afterwards;
    private final int lock;
    private final RandomStream arrivals;
    private final RandomStream recoveries;
    private int arrived;
    private long unaffordable;
    private long outOfHours;

    /**
     * @param recovery what is asked after the last fault, or null for nothing
     * @param consumers that begin sessions by themselves
     */
    SessionStarts(
            SessionsSpec spec,
            @Nullable Recovery recovery,
            EventKernel kernel,
            NodePopulation nodes,
            SessionPopulation population,
            SessionOwners owners,
            int[] consumers,
            RandomStreams streams,
            Listener listener) {
        this.spec = spec;
        this.recovery = recovery;
        this.kernel = kernel;
        this.nodes = nodes;
        this.population = population;
        this.owners = owners;
        this.consumers = consumers.clone();
        this.listener = listener;
        this.arrivals = streams.stream("sessions.arrivals");
        this.recoveries = streams.stream("sessions.recovery");
        this.arrival = kernel.eventType("sessions: arrival", (target, source, a, b, c, body) -> arrive());
        this.afterwards = kernel.eventType(
                "sessions: after the last fault", (target, source, a, b, c, body) -> beginAny(recoveries));
        this.lock = kernel.eventType(
                "sessions: lock",
                (consumer, source, provider, amount, c, body) -> owners.lock(consumer, (int) provider, amount));
    }

    /** Schedules what the scenario asks for. */
    void schedule() {
        for (SessionsSpec.Lock action : spec.locks()) {
            kernel.schedule(
                    action.atNanos(),
                    0,
                    lock,
                    nodes.indexOf(action.consumer()),
                    nodes.indexOf(action.provider()),
                    action.amountMicros(),
                    0,
                    null);
        }
        if (consumers.length == 0) {
            return;
        }
        if (spec.arrivals().sessions() > 0) {
            scheduleArrival();
        }
        if (recovery != null) {
            for (int i = 0; i < recovery.sessions(); i++) {
                long timeNanos = recovery.healedNanos() + i * recovery.intervalNanos();
                kernel.schedule(timeNanos, 0, afterwards, 0, 0, 0, 0, null);
            }
        }
    }

    private void scheduleArrival() {
        SessionsSpec.Arrivals law = spec.arrivals();
        long gapNanos = law.law() == WorkloadSpec.Arrivals.POISSON
                ? (long) (arrivals.nextExponential() * law.intervalNanos())
                : law.intervalNanos();
        kernel.schedule(kernel.now() + gapNanos, 0, arrival, 0, 0, 0, 0, null);
    }

    private void arrive() {
        beginAny(arrivals);
        if (++arrived < spec.arrivals().sessions()) {
            scheduleArrival();
        }
    }

    /** A session of a random consumer with one of its providers. */
    private void beginAny(RandomStream draws) {
        int[] present = population.members().hasCalendar()
                ? Arrays.stream(consumers).filter(this::isAtWork).toArray()
                : consumers;
        if (present.length == 0) {
            outOfHours++;
            return;
        }
        int consumer = present[draws.nextInt(present.length)];
        List<Integer> known = population.providersOf(consumer);
        List<Integer> providers = known.stream().filter(this::isAtWork).toList();
        int choice = draws.nextInt(Math.max(1, providers.size()));
        if (known.isEmpty()) {
            unaffordable++;
        } else if (providers.isEmpty()) {
            outOfHours++;
        } else {
            begin(consumer, providers.get(choice));
        }
    }

    /** Begins a session if the consumer can afford it. */
    void begin(int consumer, int provider) {
        if (!isAtWork(consumer) || !isAtWork(provider)) {
            outOfHours++;
            return;
        }
        long amountMicros = spec.arrivals().amountMicros();
        if (owners.canAfford(consumer, amountMicros)) {
            listener.begins(consumer, provider, owners.lock(consumer, provider, amountMicros));
        } else {
            unaffordable++;
        }
    }

    private boolean isAtWork(int node) {
        return population.members().isAtWork(node, kernel.now());
    }

    /** Random sessions that did not begin, because a party had not joined or was outside its office hours. */
    Observation skipped() {
        return new Observation(
                "sessions.out_of_hours", "sessions skipped because a party was not at work", "", outOfHours);
    }

    /** The sessions whose time has not come. */
    String undone() {
        return consumers.length == 0 ? "" : Undone.of(arrived, spec.arrivals().sessions(), "sessions");
    }

    /** Sessions that did not begin, because their consumer lacked the funds or a provider. */
    long unaffordable() {
        return unaffordable;
    }
}
