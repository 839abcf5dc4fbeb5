package io.omerta.sim.network.shared;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.machine.Step;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.network.world.ProviderMachines;
import io.omerta.sim.network.world.RentalCommands;
import io.omerta.sim.network.world.StepObserver;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Carries out the rentals that are real sessions, as the owners of both nodes would, and tells the economy what becomes of them. */
public final class Leases {
    private final SharedWorld world;
    private final EventKernel kernel;
    private final Residents residents;
    private final StatementReader reader;
    private final long receiptMillis;
    private final int eventType;
    private final Map<Hash, Lease> all = new LinkedHashMap<>();

    /** By the number of their provider. */
    private final Map<Integer, List<Lease>> sales = new LinkedHashMap<>();

    /** Those whose locks are not firm in their providers' ledgers. */
    private final List<Lease> unfirm = new ArrayList<>();

    Leases(SharedWorld world, EventKernel kernel, Residents residents, RuleSet rules) {
        this.world = world;
        this.kernel = kernel;
        this.residents = residents;
        this.reader = new StatementReader(residents.identities.hasher(), residents.identities.verifier(), rules);
        this.receiptMillis = rules.get(ProtocolRule.RECEIPT_EVERY);
        this.eventType = kernel.eventType(
                "shared ledger: news of a rental",
                (target, source, a, b, c, body) -> ((Runnable) requireNonNull(body)).run());
    }

    /** A member asks another for a VM. */
    public Lease ask(int consumer, int provider, Lease.Terms terms, Lease.Listener listener) {
        Resident payer = residents.get(consumer);
        ByteString salt = RentalCommands.salt(all.size());
        Hash session = SessionId.of(payer.id(), salt, residents.identities.hasher());
        Lease lease = new Lease(session, payer, residents.get(provider), terms, listener, kernel.now());
        all.put(session, lease);
        sales.computeIfAbsent(provider, _ -> new ArrayList<>()).add(lease);
        payer.orderedMicros += terms.amountMicros();
        long untilMillis = world.clockMillis(payer) + 1_000 * terms.lockSeconds();
        world.command(
                payer,
                RentalCommands.lock(
                                session,
                                salt,
                                lease.provider.id(),
                                terms.amountMicros(),
                                terms.rateMicros(),
                                untilMillis,
                                List.of())
                        .toInput());
        // Nobody reports the end if both nodes are gone, or the command is lost.
        lease.deadline = after(terms.lockSeconds() * VirtualTime.SECOND, lease, () -> end(lease, lease.earnedMicros));
        return lease;
    }

    /** For how long the consumer has reached its VM. It is taken to have done so since its last look, unless the next is overdue. */
    public long servedSeconds(Lease lease) {
        long sinceMillis = Math.min(receiptMillis, (kernel.now() - lease.lookedNanos) / VirtualTime.MILLISECOND);
        return lease.isStarted ? (lease.seenMillis + sinceMillis) / 1_000 : 0;
    }

    /** The consumer gives its VM back. */
    public void release(Lease lease) {
        world.command(lease.consumer, RentalCommands.release(lease.session).toInput());
    }

    /** The provider's VM stops. */
    public void breakOff(Lease lease) {
        lease.isVmRunning = false;
        world.command(lease.provider, RentalCommands.died(lease.session).toInput());
    }

    Collection<Lease> all() {
        return all.values();
    }

    /** A VM does not survive its node, which ends the session when it is back. */
    void restarted(Resident provider) {
        sales.getOrDefault(provider.number, List.of()).stream()
                .filter(lease -> lease.isVmRunning)
                .forEach(this::breakOff);
    }

    /** The ledger of a node has changed. */
    void changed(int node) {
        unfirm.removeIf(lease -> {
            lease.wasFirm = residents.home(lease.provider) == node
                    && world.nodes
                            .ledger(node)
                            .history()
                            .firm()
                            .counts(requireNonNull(lease.lock).id());
            return lease.wasFirm;
        });
    }

    ComputePort machines() {
        return new ProviderMachines(
                residents.vm,
                (session, provider) -> find(session)
                        .filter(lease -> world.reachEachOther(lease.consumer, lease.provider))
                        .isPresent(),
                session -> find(session).filter(this::runs).isPresent(),
                session -> find(session)
                        .map(lease -> OptionalLong.of(lease.terms.rateMicros()))
                        .orElse(OptionalLong.empty()));
    }

    private Optional<Lease> find(Hash session) {
        return Optional.ofNullable(all.get(session));
    }

    private boolean runs(Lease lease) {
        return lease.isVmRunning
                && world.cheats.behaviour(residents.address(lease.provider)) != Behaviour.IDLE_PROVIDER;
    }

    /** Sees the sessions at an address. */
    StepObserver observer(int address) {
        return key -> all.get(key.session()) instanceof Lease lease ? new Watch(address, key, lease) : _ -> {};
    }

    /** Follows one state machine of a lease. */
    private final class Watch implements SessionObserver.Steps {
        private final int address;
        private final SessionKey key;
        private final Lease lease;
        private final boolean isMetering;
        private final boolean isConsumer;
        private int state = -1;

        Watch(int address, SessionKey key, Lease lease) {
            this.address = address;
            this.key = key;
            this.lease = lease;
            this.isMetering = key.transaction().equals(RentalCommands.METERING);
            this.isConsumer = key.role().equals("Consumer");
        }

        @Override
        public void stepped(Step step) {
            MachineView machine = step.after();
            boolean hasArrived = state != machine.stateNumber();
            state = machine.stateNumber();
            // Steps that are replayed from the journal were seen when they happened.
            if (address < residents.shared && world.nodes.isReplaying(address)) {
                return;
            }
            world.cheats.note(address, seen -> seen.stepped(key));
            if (isMetering && !isConsumer) {
                lease.earnedMicros = Math.max(lease.earnedMicros, number(machine.variable("total")));
            } else if (isMetering && !lease.isOver && number(machine.variable("seen")) > lease.seenMillis) {
                lease.seenMillis = number(machine.variable("seen"));
                lease.lookedNanos = kernel.now();
            }
            if (hasArrived) {
                arrived(lease, key, machine);
            }
        }
    }

    private void arrived(Lease lease, SessionKey key, MachineView machine) {
        switch (key.transaction() + " " + key.role() + " " + machine.state().name()) {
            case "00@2 Consumer FAILED" -> end(lease, 0);
            case "00@2 Consumer LOCKED" -> locked(lease, (Struct) machine.variable("lock"));
            case "01@2 Provider STARTING" -> {
                lease.isVmRunning = true;
                world.command(
                        lease.provider,
                        RentalCommands.ready(lease.session, residents.vm.peerId())
                                .toInput());
            }
            case "01@2 Provider ENDED" -> lease.isVmRunning = false;
            case "01@2 Consumer METERED" -> start(lease);
            case "01@2 Consumer ENDED" -> end(lease, number(machine.variable("owed")));
            case "02@3 Provider CLOSED" -> {
                lease.earnedMicros =
                        Math.max(lease.earnedMicros, number(((Struct) machine.variable("closing")).get("total")));
                end(lease, lease.earnedMicros);
            }
            default -> {}
        }
    }

    private void locked(Lease lease, Struct lock) {
        if (lease.lock == null) {
            lease.lock = reader.lock(lock);
            unfirm.add(lease);
            settleOrder(lease);
        }
    }

    private static void settleOrder(Lease lease) {
        lease.consumer.orderedMicros -= lease.isOrdered ? lease.terms.amountMicros() : 0;
        lease.isOrdered = false;
    }

    private void start(Lease lease) {
        if (lease.isOver && !lease.isStarted) {
            release(lease); // the economy has given it up
        } else if (!lease.isStarted) {
            lease.isStarted = true;
            lease.lookedNanos = kernel.now();
            after(0, lease, lease.listener::started);
        }
    }

    private void end(Lease lease, long paidMicros) {
        if (!lease.isOver) {
            lease.isOver = true;
            kernel.cancel(lease.deadline);
            settleOrder(lease);
            long seconds = servedSeconds(lease);
            after(
                    0,
                    lease,
                    lease.isStarted ? () -> lease.listener.ended(seconds, paidMicros) : lease.listener::refused);
        }
    }

    private long after(long nanos, Lease lease, Runnable news) {
        return kernel.schedule(
                kernel.now() + nanos,
                residents.shared + 1,
                eventType,
                residents.home(lease.consumer),
                lease.consumer.number,
                lease.provider.number,
                0,
                news);
    }

    private static long number(@Nullable Value value) {
        return value instanceof Value.Int number ? number.value() : 0;
    }
}
