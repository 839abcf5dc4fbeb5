package io.omerta.sim.network.session;

import io.omerta.protocol.language.model.StateModel;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.machine.Step;
import io.omerta.protocol.rental.Metering;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.SessionPayment;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.network.session.check.Variables;
import io.omerta.sim.network.session.owner.NodeOwner;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.world.RentalCommands;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What the owners of the nodes want. A consumer that begins a session by itself does so only with funds that no other lock of
 * it may take; a provider starts its machine when the lock is final; a consumer ends the session when it has used it.
 */
final class SessionOwners {
    private static final String LOCK = "lock";

    /** Place of the amount among the arguments of {@link #LOCK}. */
    private static final int LOCK_AMOUNT = 2;

    /** States in which an owner may have something to do. */
    private static final List<String> ANSWERED = List.of("FAILED", "STARTING", "METERED", "PAID", "UNCLOSED", "CLOSED");

    /** Gives a node a command after some time. */
    interface Commands {
        void give(int node, SessionCommand command, long delayNanos);
    }

    private final SessionsSpec spec;
    private final SessionPopulation population;
    private final SessionMarks marks;
    private final SessionEconomy economy;
    private final @Nullable MachineLives machines;
    private final LongSupplier nowMillis;
    private final Commands commands;
    private final Map<Integer, NodeOwner> others = new LinkedHashMap<>();
    private final BitSet providing = new BitSet();
    private final Map<Integer, Long> boundMicros = new LinkedHashMap<>();
    private final Map<Hash, Long> wanted = new LinkedHashMap<>();
    private final Set<Hash> allocated = new LinkedHashSet<>();
    private final Set<Hash> ended = new LinkedHashSet<>();
    private final Set<Hash> closed = new LinkedHashSet<>();
    private final WithheldFunds withheld;
    private long salts;

    SessionOwners(
            SessionsSpec spec,
            SessionPopulation population,
            SessionMarks marks,
            SessionEconomy economy,
            @Nullable MachineLives machines,
            LongSupplier nowMillis,
            Commands commands) {
        this.spec = spec;

        this.population = population;
        this.marks = marks;
        this.economy = economy;
        this.machines = machines;
        this.nowMillis = nowMillis;
        this.commands = commands;
        this.withheld = new WithheldFunds(spec.ledger().terms().feeMicros(), nowMillis);
    }

    /** From now on a node is not one of these owners' but another's. */
    void leave(int node, NodeOwner other) {
        others.put(node, other);
    }

    /** These owners still start the VMs of a node that they have left to another. */
    void provideFor(int node) {
        providing.set(node);
    }

    /** Whether these owners decide for a node. */
    boolean own(int node) {
        return !others.containsKey(node);
    }

    /** The other owners learn that the run begins. */
    void begin() {
        others.values().forEach(NodeOwner::begin);
    }

    /** Micro-credits that none of a consumer's locks may take. */
    long freeMicros(int consumer) {
        return economy.incomeMicros(population.peer(consumer)) - boundMicros.getOrDefault(consumer, 0L);
    }

    /** Whether a consumer has an amount that none of its locks may take, and its node can lock it now. */
    boolean canAfford(int consumer, long amountMicros) {
        return amountMicros <= freeMicros(consumer) - withheld.micros(consumer) - withheld.feeMicros;
    }

    /** A consumer begins a session with a provider; gives its id. */
    Hash lock(int consumer, int provider, long amountMicros) {
        ByteString salt = RentalCommands.salt(++salts);
        Hash session = SessionId.of(
                population.peer(consumer), salt, population.identities().hasher());
        command(
                consumer,
                RentalCommands.lock(
                        session,
                        salt,
                        population.peer(provider),
                        amountMicros,
                        spec.arrivals().hourlyRateMicros(),
                        lockEndMillis() + suspendedMillis(consumer),
                        population.meters()),
                0);
        return session;
    }

    /** A command waits until its node resumes. */
    private long suspendedMillis(int consumer) {
        long nowNanos = TimeUnit.MILLISECONDS.toNanos(nowMillis.getAsLong() - SessionPopulation.EPOCH_MILLIS);
        return TimeUnit.NANOSECONDS.toMillis(
                population.members().hours(consumer).untilOnNanos(nowNanos));
    }

    /** When a lock ends that is made now. */
    long lockEndMillis() {
        return nowMillis.getAsLong()
                + TimeUnit.NANOSECONDS.toMillis(spec.metered().lockNanos());
    }

    /** What owners call it that a machine of a role comes into a state; null if they have nothing to do then. */
    static @Nullable String arrival(String transaction, String role, StateModel state) {
        return ANSWERED.contains(state.name()) ? (transaction + "." + role + "." + state.name()).intern() : null;
    }

    /** A machine of a node has come into a state that is an {@link #arrival}. */
    void arrived(int node, SessionKey key, MachineView machine, String arrival) {
        switch (arrival) {
            case "00@2.Consumer.FAILED" -> neverLocks(node, key);

            case "02@3.Consumer.PAID", "02@3.Consumer.UNCLOSED" ->
                close(node, key.session(), SessionPayment.micros(machine));
            case "02@3.Provider.CLOSED" -> {
                if (Variables.of(machine, "closing") instanceof Struct closing
                        && closing.get("total") instanceof Value.Int total
                        && closed.add(key.session())) {
                    economy.paid(node, key.session(), total.value());
                    withheld.received(node, total.value());
                }
            }
            case "01@2.Provider.STARTING" -> {
                if (Variables.of(machine, "lock") instanceof Struct lock) {
                    economy.serves(key.session(), lock);
                }
                if (own(node) || providing.get(node)) {
                    start(node, key);
                }
            }
            case "01@2.Consumer.METERED" -> {
                if (own(node)) {
                    leaveLater(node, key);
                    endLater(node, key);
                }
            }

            default -> {}
        }
    }

    /** A machine of a node took an input. A consumer that was away fetches what its VM holds as soon as it reaches it. */
    void stepped(int node, SessionKey key, Step step) {
        NodeOwner other = others.isEmpty() ? null : others.get(node);
        if (other != null) {
            other.stepped(key, step.input(), step.outcome());
        }
        boolean mayHaveLeft = other != null || spec.metered().absence() != null;
        if (mayHaveLeft
                && step.input() instanceof MachineInput.Expired
                && key.transaction().equals("01@2")
                && key.role().equals("Consumer")
                && new Metering(step.outcome().next()).isBack()) {
            trigger(node, key, "fetched", 0);
        }
    }

    /** The funds of a session are free again, but for what it cost. */
    private void free(int consumer, Hash session, long costMicros) {
        @Nullable Long micros = wanted.remove(session);
        if (micros != null) {
            boundMicros.merge(consumer, costMicros - micros, Long::sum);
        }
    }

    /** A lock is over: what it did not cost can be spent again once the closing has arrived. */
    private void close(int consumer, Hash session, long costMicros) {
        @Nullable Long micros = wanted.get(session);
        if (micros != null) {
            withheld.received(consumer, micros - costMicros);
            free(consumer, session, costMicros);
        }
    }

    private void start(int provider, SessionKey key) {
        if (spec.reach() == SessionsSpec.Reach.LOCK || !allocated.add(key.session())) {
            return;
        }
        if (machines == null) {
            isUp(provider, key);
            return;
        }
        machines.begin(key.session(), provider, new MachineLives.Told() {
            @Override
            public void up() {
                isUp(provider, key);
            }

            @Override
            public void down(String reason) {
                trigger(provider, key, "stop", 0, new Value.EnumMember(reason));
            }
        });
    }

    private void isUp(int provider, SessionKey key) {
        command(
                provider,
                RentalCommands.ready(
                        key.session(), population.machineOf(provider).peerId()),
                0);
    }

    private void endLater(int consumer, SessionKey key) {
        if (ended.add(key.session())) {
            command(consumer, RentalCommands.release(key.session()), spec.sessionNanos());
        }
    }

    /** A consumer that does not stay lets its meters sign for it and asks for credit, until the lock ends or the machine is not needed any more. */
    private void leaveLater(int consumer, SessionKey key) {
        SessionsSpec.Absence absence = spec.metered().absence();
        if (absence != null && !ended.contains(key.session())) {
            long untilNanos = absence.afterNanos() + spec.metered().lockNanos();
            trigger(
                    consumer,
                    key,
                    "leave",
                    absence.afterNanos(),
                    new Value.Int(absence.limitMicros()),
                    new Value.Timestamp(nowMillis.getAsLong() + TimeUnit.NANOSECONDS.toMillis(untilNanos)));
        }
    }

    private void trigger(int node, SessionKey key, String trigger, long delayNanos, Value... arguments) {
        command(node, new SessionCommand.Trigger(key, trigger, List.of(arguments)), delayNanos);
    }

    /** Whether a command asks for a lock. */
    static boolean locks(SessionCommand.Trigger command) {
        return List.of(LOCK, "pay").contains(command.trigger());
    }

    /** A consumer's node has not taken the command for a lock, or has signed nothing. */
    void neverLocks(int consumer, SessionKey key) {
        if (wanted.containsKey(key.session())) {
            withheld.refund(consumer);
        }
        free(consumer, key.session(), 0);
    }

    /** Gives a node a command; what a lock asks for is bound from now on. */
    void command(int node, SessionCommand.Trigger command, long delayNanos) {
        if (locks(command) && command.arguments().get(LOCK_AMOUNT) instanceof Value.Int amount) {
            boundMicros.merge(node, amount.value(), Long::sum);
            wanted.put(command.session().session(), amount.value());
            withheld.charge(node);
            marks.beginsIn(delayNanos);
        }
        commands.give(node, command, delayNanos);
    }

    /** A completed session will take no more steps. */
    void retire(Hash session) {
        allocated.remove(session);
        ended.remove(session);
        closed.remove(session);
    }
}
