package io.omerta.sim.network.session;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.study.Undone;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sessions for runs of months and years. Those of a day are drawn at midnight.
 */
final class DailySessions {
    /** From midnight until the first session of a day. */
    private static final long FIRST_NANOS = 2 * VirtualTime.HOUR;

    /** For the lock, the attestation and the settlement, so that the day ends with all of its sessions settled. */
    private static final long LAST_NANOS = VirtualTime.HOUR;

    /** Begins a session, if the consumer can afford it. */
    interface Begin {
        void session(int consumer, int provider);
    }

    private final SessionsSpec spec;
    private final EventKernel kernel;
    private final SessionPopulation population;
    private final RandomStream stream;
    private final int[] consumers;
    private final Map<Integer, List<Integer>> known = new LinkedHashMap<>();
    private final int midnight;
    private final int session;
    private int daysDrawn;

    /** @param consumers that begin sessions by themselves */
    DailySessions(
            SessionsSpec spec,
            EventKernel kernel,
            SessionPopulation population,
            int[] consumers,
            RandomStream stream,
            Begin begin) {
        this.spec = spec;
        this.kernel = kernel;
        this.population = population;
        this.consumers = consumers.clone();

        this.stream = stream;

        this.midnight = kernel.eventType("sessions: midnight", (target, source, day, b, c, body) -> draw((int) day));
        this.session = kernel.eventType(
                "sessions: daily",
                (consumer, source, provider, day, c, body) -> begin.session(consumer, (int) provider));
    }

    void start() {
        if (spec.daily().perConsumer() > 0) {
            kernel.schedule(kernel.now(), 0, midnight, 0, 0, 0, 0, null);
        }
    }

    /** The days whose sessions were not drawn. */
    String undone() {
        return spec.daily().perConsumer() > 0
                ? Undone.of(daysDrawn, spec.daily().days(), "days")
                : "";
    }

    private void draw(int day) {
        daysDrawn++;
        // Sessions that do not fit into a day begin as early as they can.
        long lengthNanos = Math.max(0, VirtualTime.DAY - FIRST_NANOS - LAST_NANOS - spec.sessionNanos());
        double perDay = spec.daily().perConsumer();
        for (int consumer : consumers) {
            List<Integer> providers = known.computeIfAbsent(consumer, population::providersOf);
            for (double at = stream.nextExponential() / perDay; at < 1; at += stream.nextExponential() / perDay) {
                if (!providers.isEmpty()) {
                    int provider = providers.get(stream.nextInt(providers.size()));

                    long timeNanos = kernel.now() + FIRST_NANOS + (long) (at * lengthNanos);
                    kernel.schedule(timeNanos, 0, session, consumer, provider, day, 0, null);
                }
            }
        }
        if (day + 1 < spec.daily().days()) {
            kernel.schedule(kernel.now() + VirtualTime.DAY, 0, midnight, 0, day + 1, 0, 0, null);
        }
    }
}
