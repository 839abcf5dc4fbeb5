package io.omerta.sim.network.session;

import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.network.session.check.OfferedPrices;
import io.omerta.sim.network.session.check.Variables;
import io.omerta.sim.stats.DelayHistogram;
import io.omerta.sim.stats.Observation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/** What is served for receipts, and what is paid for: of sessions in which at least one side is honest. */
final class MeteringMarks implements SessionListener {
    private static final double MICROS = 1e6;
    private static final double NANOS_PER_SECOND = 1e9;

    /** A consumer that is there takes a step every 10 s, and a provider every 50 s: who takes none for longer was away. */
    private static final long CONSUMER_GAP_NANOS = TimeUnit.SECONDS.toNanos(15);

    private static final long PROVIDER_GAP_NANOS = TimeUnit.SECONDS.toNanos(55);

    /** A machine pauses at most a minute after its last receipt, and the next one is due ten seconds after a return. */
    private static final long CAUSE_NANOS = TimeUnit.SECONDS.toNanos(70);

    /** The node that has a role in a session. A meter knows the session too, and a lying one can run the same role beside it. */
    private static final class Party {
        private int node = -1;

        /** The first node whose state machine leaves its initial state keeps the role. */
        boolean admits(int stepping, MachineView machine) {
            if (node < 0 && !machine.state().initial()) {
                node = stepping;
            }
            return node < 0 || node == stepping;
        }
    }

    /** One session as both sides see it. */
    private static final class Metered {
        private final Party consumer = new Party();
        private final Party provider = new Party();
        private long askedNanos = -1;
        private boolean isAskedHonestly;
        private boolean began;

        /** Whether the consumer knows of its machine, and so takes its steps. */
        private boolean isMetered;

        private int pauses;
        private int pausesWhileThere;
        private long consumerNanos;
        private long providerNanos;

        /** Until when pauses are put down to an absence of either side. */
        private long excusedNanos;

        private boolean isPaused;
        private boolean honestProvider;
        private boolean honestConsumer;
        private long servedMicros;
        private long receivedMicros;
        private long signedMicros;
        private long rateMicros;
        private boolean left;
        private boolean ended;
    }

    /** The metrics of some sessions: {@code unpaid} and {@code ahead} are maxima in seconds, the rest are sums. */
    private record Totals(
            double unpaid, double ahead, double taken, long pauses, long pausesWhileThere, long ended, long unserved) {
        static Totals of(Metered session) {
            boolean bothHonest = session.honestProvider && session.honestConsumer;
            boolean isPriced = session.rateMicros != 0;
            double toSeconds = isPriced ? 3600.0 / session.rateMicros : 0;
            // What is paid ahead in a session that goes on may still be served.
            long aheadMicros = isPriced && session.honestConsumer && session.ended
                    ? Math.max(0, session.signedMicros - session.servedMicros)
                    : 0;
            return new Totals(
                    session.honestProvider ? (session.servedMicros - session.receivedMicros) * toSeconds : 0,
                    aheadMicros * toSeconds,
                    session.honestProvider ? 0 : (double) aheadMicros,
                    bothHonest ? session.pauses : 0,
                    bothHonest ? session.pausesWhileThere : 0,
                    isPriced && session.began && session.ended ? 1 : 0,
                    session.isAskedHonestly && !session.began ? 1 : 0);
        }

        Totals plus(Totals other) {
            return new Totals(
                    Math.max(unpaid, other.unpaid),
                    Math.max(ahead, other.ahead),
                    taken + other.taken,
                    pauses + other.pauses,
                    pausesWhileThere + other.pausesWhileThere,
                    ended + other.ended,
                    unserved + other.unserved);
        }
    }

    private final IntPredicate honest;
    private final IntPredicate serves;
    private final OfferedPrices prices;
    private final Map<Hash, Metered> sessions = new TreeMap<>();
    private Totals retired = new Totals(0, 0, 0, 0, 0, 0, 0);

    private final DelayHistogram firstSeconds = new DelayHistogram();

    /**
     * @param honest whether a node keeps to the protocol
     * @param serves whether a node has a machine when it says so
     */
    MeteringMarks(IntPredicate honest, IntPredicate serves, OfferedPrices prices) {
        this.honest = honest;
        this.serves = serves;
        this.prices = prices;
    }

    @Override
    public void stepped(long timeNanos, int node, SessionKey key, MachineInput input, Outcome outcome) {
        String state = outcome.next().state().name();
        switch (key.transaction() + "." + key.role()) {
            case "00@2.Consumer" -> {
                if (input instanceof MachineInput.Triggered) {
                    Metered session = session(key);
                    session.askedNanos = Math.max(session.askedNanos, timeNanos);
                    session.isAskedHonestly = honest.test(node);
                }
            }
            case "01@2.Provider" -> ofProvider(timeNanos, node, key, state, outcome.next());
            case "01@2.Consumer" -> {
                Metered session = session(key);
                if (!session.consumer.admits(node, outcome.next())) {
                    return;
                }
                session.honestConsumer = honest.test(node);
                if (session.isMetered && timeNanos - session.consumerNanos > CONSUMER_GAP_NANOS) {
                    session.excusedNanos = timeNanos + CAUSE_NANOS;
                }
                session.isMetered = state.equals("METERED");
                session.consumerNanos = timeNanos;
                session.signedMicros = Math.max(session.signedMicros, number(outcome.next(), "total"));
                session.rateMicros = rate(key, outcome.next());
                // From then on it does not matter when the machine notices.
                session.left |= state.equals("ENDED");
                session.ended |= session.left;
            }
            default -> {}
        }
    }

    private void ofProvider(long timeNanos, int node, SessionKey key, String state, Configuration machine) {
        Metered session = session(key);
        if (!session.provider.admits(node, machine)) {
            return;
        }
        session.honestProvider = honest.test(node);
        session.rateMicros = rate(key, machine);
        if (session.began && timeNanos - session.providerNanos > PROVIDER_GAP_NANOS) {
            session.excusedNanos = timeNanos + CAUSE_NANOS;
        }
        session.providerNanos = timeNanos;
        boolean runs = state.equals("RUNNING") || state.equals("RUNNING_OUT");
        if (runs && !session.began) {
            session.began = true;
            if (session.honestProvider && session.askedNanos >= 0) {
                firstSeconds.add(timeNanos - session.askedNanos);
            }
        }
        if (state.equals("PAUSED") && session.began && !session.isPaused && !session.left) {
            session.pauses++;
            boolean isAway = session.isMetered && timeNanos - session.consumerNanos > CONSUMER_GAP_NANOS;
            session.pausesWhileThere += isAway || timeNanos <= session.excusedNanos ? 0 : 1;
        }
        session.isPaused = state.equals("PAUSED");
        session.receivedMicros = number(machine, "total");
        if (state.equals("ENDED")) {
            session.ended = true;
        }
        // A provider that goes down never ends its session: it has served what it had counted.
        session.servedMicros = serves.test(node) ? prices.servedMicros(key.session(), machine) : 0;
    }

    private Metered session(SessionKey key) {
        return sessions.computeIfAbsent(key.session(), any -> new Metered());
    }

    private long rate(SessionKey key, Configuration machine) {
        return Variables.of(machine, "lock") instanceof Struct lock ? prices.hourlyMicros(key.session(), lock) : 0;
    }

    private static long number(Configuration machine, String name) {
        return Variables.of(machine, name) instanceof Value.Int number ? number.value() : 0;
    }

    List<Observation> observations() {
        Totals all = sessions.values().stream().map(Totals::of).reduce(retired, Totals::plus);
        List<Observation> seen = new ArrayList<>();
        seen.add(new Observation("metering.ended", "metered sessions that ended", "", all.ended));
        seen.add(new Observation(
                        "metering.first_second",
                        "median time from request to start of service",
                        "s",
                        firstSeconds.quantileNanos(0.5) / NANOS_PER_SECOND)
                .ofFinished(firstSeconds.count(), firstSeconds.count() + all.unserved));
        seen.add(new Observation("metering.pauses", "VM pauses between honest peers", "", all.pauses));
        seen.add(new Observation(
                "metering.network_pauses",
                "VM pauses caused by the network, with both honest peers online",
                "",
                all.pausesWhileThere));
        seen.add(new Observation("metering.unpaid", "largest unpaid service by an honest provider", "s", all.unpaid));
        seen.add(new Observation("metering.ahead", "largest overpayment by an honest consumer", "s", all.ahead));
        seen.add(new Observation(
                "metering.taken",
                "paid by honest consumers to faulty providers for no service",
                "cr",
                all.taken / MICROS));
        return seen;
    }

    @Override
    public void retire(Hash session) {
        Metered last = sessions.remove(session);
        if (last != null) {
            retired = retired.plus(Totals.of(last));
        }
    }
}
