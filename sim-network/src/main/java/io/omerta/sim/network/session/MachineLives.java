package io.omerta.sim.network.session;

import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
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
import org.jspecify.annotations.Nullable;

/**
 * The machines that providers rent out, one for a session: each takes its time to boot, may never come up, may break, and is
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

    private final Machines law;
    private final Network network;
    private final EventKernel kernel;
    private final RandomStreams streams;
    private final int booted;
    private final int broken;
    private final Map<Hash, Life> lives = new LinkedHashMap<>();
    private final Map<Integer, RandomStream> draws = new LinkedHashMap<>();

    MachineLives(Machines law, Network network, RandomStreams streams) {
        this.law = law;
        this.network = network;
        this.kernel = network.kernel();
        this.streams = streams;
        this.booted = kernel.eventType("machines: booted", (provider, source, a, b, c, life) -> booted(of(life)));
        this.broken = kernel.eventType("machines: broken", (provider, source, a, b, c, life) -> broken(of(life)));
    }

    private static final class Life {
        private final int provider;
        private final Told told;
        private boolean isUp;
        private boolean isGone;
        private boolean works;
        private long sinceNanos;
        private long workedNanos;

        Life(int provider, Told told) {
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

    private static Life of(@Nullable Object life) {
        if (life instanceof Life known) {
            return known;
        }
        throw new IllegalStateException("an event of no machine");
    }

    /** A provider wants a machine for a session. */
    void begin(Hash session, int provider, Told told) {
        Life life = new Life(provider, told);
        lives.put(session, life);
        kernel.schedule(kernel.now() + law.bootNanos(), 0, booted, provider, 0, 0, 0, life);
    }

    private void booted(Life life) {
        if (life.isGone) {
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
        if (life == null || life.isGone) {
            return;
        }
        switch (outcome.next().state().name()) {
            case "RUNNING", "RUNNING_OUT" -> life.works(true, timeNanos);
            case "PAUSED", "ENDED" -> life.works(false, timeNanos);
            default -> {} // on its way to one of these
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
