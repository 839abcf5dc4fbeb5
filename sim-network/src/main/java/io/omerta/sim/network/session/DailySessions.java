package io.omerta.sim.network.session;

import io.omerta.protocol.chain.Checkpoint;
import io.omerta.protocol.chain.PeerHead;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.study.Undone;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Sessions for runs of months and years. Those of a day are drawn at midnight, when each consumer also notes how far the
 * chains are of the providers that it will deal with: that is what decides cabals and payments later in the day. Otherwise
 * nothing happens between sessions.
 */
final class DailySessions {
    /** Heads must have some age before they decide anything, see MIN_CHECKPOINT_AGE of transaction 00. */
    private static final long FIRST_NANOS = 2 * VirtualTime.HOUR;

    /** For the lock, the attestation and the settlement, so that the day ends with all of its sessions settled. */
    private static final long LAST_NANOS = VirtualTime.HOUR;

    /** Begins a session, if the consumer can afford it. */
    interface Begin {
        boolean session(int consumer, int provider);
    }

    private record Pair(int consumer, int provider) {}

    private final SessionsSpec spec;
    private final EventKernel kernel;
    private final SessionPopulation population;
    private final SessionOwners.Commands commands;
    private final CurrentKnowledge chains;
    private final RandomStream stream;
    private final int[] consumers;
    private final Map<Integer, List<Integer>> known = new LinkedHashMap<>();
    private final Map<Pair, Checkpoint> noted = new LinkedHashMap<>();
    private final int midnight;
    private final int session;
    private int daysDrawn;

    /** @param consumers that begin sessions by themselves */
    DailySessions(
            SessionsSpec spec,
            EventKernel kernel,
            SessionPopulation population,
            int[] consumers,
            CurrentKnowledge chains,
            SessionEconomy economy,
            RandomStream stream,
            SessionOwners.Commands commands,
            Begin begin) {
        this.spec = spec;
        this.kernel = kernel;
        this.population = population;
        this.consumers = consumers.clone();
        this.chains = chains;
        this.stream = stream;
        this.commands = commands;
        this.midnight = kernel.eventType("sessions: midnight", (target, source, day, b, c, body) -> draw((int) day));
        this.session = kernel.eventType("sessions: daily", (consumer, source, provider, day, c, body) -> {
            if (begin.session(consumer, (int) provider)) {
                economy.begun((int) day, new SessionEconomy.Work(consumer, (int) provider, spec.sessionNanos()));
            }
        });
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
                    if (spec.startsWithHeads()) {
                        note(consumer, provider);
                    }
                    long timeNanos = kernel.now() + FIRST_NANOS + (long) (at * lengthNanos);
                    kernel.schedule(timeNanos, 0, session, consumer, provider, day, 0, null);
                }
            }
        }
        if (day + 1 < spec.daily().days()) {
            kernel.schedule(kernel.now() + VirtualTime.DAY, 0, midnight, 0, day + 1, 0, 0, null);
        }
    }

    private void note(int consumer, int provider) {
        Checkpoint head = chains.chain(provider).checkpoint();
        if (!head.equals(noted.put(new Pair(consumer, provider), head))) {
            long nowMillis = SessionPopulation.EPOCH_MILLIS + TimeUnit.NANOSECONDS.toMillis(kernel.now());
            commands.give(consumer, new SessionCommand.Record(new PeerHead(head, nowMillis).toBody()), 0);
        }
    }
}
