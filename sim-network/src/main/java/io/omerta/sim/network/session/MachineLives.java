package io.omerta.sim.network.session;

import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.rental.Metering;
import io.omerta.protocol.rental.Renewal;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.network.workload.SessionsSpec.Machines;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The machines that providers rent out, one for a rental: each takes its time to boot, may never come up, may break, and is
 * gone when its computer crashes. It works while its provider says that it runs.
 */
final class MachineLives implements SessionListener, NodeLifecycle {
    /** What becomes of a machine, told to its provider. */
    interface Told {
        /** It serves. */
        void up();

        /** It does not, or no more. */
        void down(String reason);
    }

    private static final String PROVIDER = "Provider";
    private static final String ATTESTATION = "01@2";

    private final RuleSet rules;
    private final Machines law;
    private final Network network;
    private final EventKernel kernel;
    private final RandomStreams streams;
    private final int booted;
    private final int broken;
    private final Map<Hash, Life> lives = new LinkedHashMap<>();
    private final Map<Integer, RandomStream> draws = new LinkedHashMap<>();

    MachineLives(RuleSet rules, Machines law, Network network, RandomStreams streams) {
        this.rules = rules;
        this.law = law;
        this.network = network;
        this.kernel = network.kernel();
        this.streams = streams;
        this.booted = kernel.eventType("machines: booted", (provider, source, a, b, c, life) -> booted(of(life)));
        this.broken = kernel.eventType("machines: broken", (provider, source, a, b, c, life) -> broken(of(life)));
    }

    private static final class Life {
        private final int provider;
        private Told told;

        /** The session that pays for it. */
        private Hash session;

        private boolean isReleased;
        private @Nullable MachineView metering;
        private @Nullable Reservation next;
        private boolean isUp;
        private boolean isGone;
        private boolean works;
        private long sinceNanos;
        private long workedNanos;

        Life(Hash session, int provider, Told told) {
            this.session = session;
            this.provider = provider;
            this.told = told;
        }

        void works(boolean whether, long nowNanos) {
            if (works) {
                workedNanos += nowNanos - sinceNanos;
            }
            works = whether;
            sinceNanos = nowNanos;
        }
    }

    /** The session that is to have a VM next. */
    private static final class Reservation {
        private final Hash session;
        private final Consumer<SessionCommand.Trigger> provider;

        /** Null until the provider has accepted the lock. */
        private @Nullable Told told;

        Reservation(Hash session, Consumer<SessionCommand.Trigger> provider) {
            this.session = session;
            this.provider = provider;
        }
    }

    private static Life of(@Nullable Object life) {
        if (life instanceof Life known) {
            return known;
        }
        throw new IllegalStateException("an event of no machine");
    }

    /** A provider wants a machine for a session. */
    void begin(Hash session, int provider, Told told) {
        Life renewed = lives.get(session);
        if (renewed != null) {
            awaitMove(renewed, session, told);
            return;
        }
        Life life = new Life(session, provider, told);
        lives.put(session, life);
        kernel.schedule(kernel.now() + law.bootNanos(), 0, booted, provider, 0, 0, 0, life);
    }

    /** Whether a provider would reserve a VM for a renewal now. */
    boolean canRenew(Hash machine) {
        Life life = lives.get(machine);
        return life != null && life.works;
    }

    /**
     * Reserves a VM for its next session, in place of any earlier reservation.
     *
     * @param provider takes commands for its node
     */
    void reserve(Hash machine, Hash session, Consumer<SessionCommand.Trigger> provider) {
        Life life = Objects.requireNonNull(lives.get(machine));
        cancel(life);
        life.next = new Reservation(session, provider);
        lives.put(session, life);
    }

    private static void cancel(Life life) {
        if (life.next != null && life.next.told != null) {
            life.next.told.down("NO_MACHINE");
        }
        life.next = null;
    }

    private static void awaitMove(Life life, Hash session, Told told) {
        if (life.isGone || life.metering == null || life.next == null || !life.next.session.equals(session)) {
            told.down("NO_MACHINE");
        } else {
            life.next.told = told;
            life.next.provider.accept(new Metering(life.metering).continuedBy(session));
        }
    }

    /** Whether a provider counts the time of a VM in this session. */
    boolean paysFor(Hash session) {
        Life life = lives.get(session);
        return life != null && life.session.equals(session);
    }

    /** What a provider says of a renewal. */
    Renewal.Next stateOf(Hash session) {
        Life life = lives.get(session);
        if (life == null || life.isGone || life.isReleased) {
            return Renewal.Next.REFUSED;
        }
        if (life.next != null && life.next.session.equals(session)) {
            return life.next.told == null ? Renewal.Next.WAITING : Renewal.Next.READY;
        }
        return life.session.equals(session) ? Renewal.Next.READY : Renewal.Next.REFUSED;
    }

    /** The session of a VM has ended. The VM goes on if another one waits for it. */
    private void handOver(Life life, Metering ended) {
        Reservation next = life.next;
        life.metering = null;
        if (next == null || next.told == null || !ended.handsOver()) {
            life.works(false, kernel.now());
            life.isReleased = true;
            cancel(life);
            return;
        }
        life.session = next.session;
        life.told = next.told;
        life.next = null;
        kernel.schedule(
                kernel.now() + TimeUnit.MILLISECONDS.toNanos(ended.prepaidMillis(rules)),
                0,
                booted,
                life.provider,
                0,
                0,
                0,
                life);
    }

    private void booted(Life life) {
        if (life.isGone) {
            return;
        }
        if (life.isUp) { // it has moved to another session
            life.told.up();
            return;
        }
        RandomStream stream =
                draws.computeIfAbsent(life.provider, provider -> streams.stream("sessions.machines", provider));
        boolean fails = stream.nextBernoulli(law.bootFailures());
        double lives = stream.nextExponential();
        if (fails) {
            life.isGone = true;
            life.told.down("NO_MACHINE");
            return;
        }
        life.isUp = true;
        life.told.up();
        long lifeNanos = (long) (lives * law.lifeNanos());
        if (law.lifeNanos() > 0 && lifeNanos <= EventKernel.MAX_TIME_NANOS - kernel.now()) {
            kernel.schedule(kernel.now() + lifeNanos, 0, broken, life.provider, 0, 0, 0, life);
        }
    }

    /** The provider will end a running VM after some time. */
    void breakOff(Hash session, long afterNanos) {
        Life life = lives.get(session);
        if (life != null && afterNanos <= EventKernel.MAX_TIME_NANOS - kernel.now()) {
            kernel.schedule(kernel.now() + afterNanos, 0, broken, life.provider, 0, 0, 0, life);
        }
    }

    private void broken(Life life) {
        if (!life.isGone) {
            end(life);
            life.told.down("MACHINE_DIED");
        }
    }

    private void end(Life life) {
        life.works(false, kernel.now());
        life.isGone = true;
    }

    /** Whether the machine of a session can answer: to its provider, or to whoever reaches that. */
    boolean runs(Hash session) {
        Life life = lives.get(session);
        return life != null && life.isUp && !life.isGone && network.isUp(life.provider);
    }

    /** Whether a provider has a VM for a session, which may be booting or paused. */
    boolean holds(Hash session) {
        Life life = lives.get(session);
        return life != null && !life.isGone && !life.isReleased;
    }

    /** How long the machine of a session has worked until now. */
    long workedNanos(Hash session) {
        Life life = lives.get(session);
        return life == null ? 0 : life.workedNanos + (life.works ? kernel.now() - life.sinceNanos : 0);
    }

    @Override
    public void stepped(long timeNanos, int node, SessionKey session, MachineInput input, Outcome outcome) {
        if (!session.role().equals(PROVIDER) || !session.transaction().equals(ATTESTATION)) {
            return;
        }
        Life life = lives.get(session.session());
        if (life == null) {
            return;
        }
        if (life.isGone) {
            life.isReleased |= life.session.equals(session.session())
                    && outcome.next().state().terminal();
            return;
        }
        if (!life.session.equals(session.session())) {
            if (life.next != null
                    && life.next.session.equals(session.session())
                    && outcome.next().state().terminal()) {
                life.next = null;
            }
            return;
        }
        life.metering = outcome.next();
        switch (outcome.next().state().name()) {
            case "RUNNING", "RUNNING_OUT" -> life.works(true, timeNanos);
            case "PAUSED" -> life.works(false, timeNanos);
            case "ENDED" -> handOver(life, new Metering(outcome.next()));
            default -> {} // on its way to one of these
        }
    }

    /** A live node ends the sessions of its lost VMs as soon as it is back. */
    @Override
    public void onRestart(int node) {
        for (Life life : lives.values()) {
            if (life.provider == node && life.isGone && !life.isReleased) {
                life.isReleased = true;
                life.told.down(life.isUp ? "MACHINE_DIED" : "NO_MACHINE");
                cancel(life);
            }
        }
    }

    @Override
    public void onCrash(int node, boolean durableStateLost) {
        for (Life life : lives.values()) {
            if (life.provider == node && !life.isGone) {
                end(life);
            }
        }
    }
}
