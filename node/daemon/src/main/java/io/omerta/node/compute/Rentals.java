package io.omerta.node.compute;

import io.omerta.node.peer.SessionBook;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.rental.Metering;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Gives each session of a provider its machine: there is one as long as the session wants it, and none otherwise. This is
 * where the transaction that watches sessions meets the machines, which know nothing of it. A renewal moves a
 * running VM to another session, see {@link io.omerta.protocol.rental}.
 */
public final class Rentals implements ComputePort, SessionBook.Listener, AutoCloseable {
    private static final String PROVIDER = "Provider";
    private static final long CLOSING_SECONDS = 3;
    private static final long READY_AGAIN_MILLIS = 5_000;

    private static final String CLOSING = ShippedTransactions.CLOSING_V3.id();

    // States of a session.
    private static final String STARTING = "STARTING";
    private static final String PAUSED = "PAUSED";
    private static final Set<String> IN_USE = Set.of("RUNNING", "RUNNING_OUT", PAUSED);

    // Reasons for its end.
    private static final String DIED = "MACHINE_DIED";
    private static final String LEAVES = "PROVIDER_LEAVES";

    private final MachineKeeper keeper;
    private final RenewedMachines renewed = new RenewedMachines();
    private final BiPredicate<Hash, PeerId> connected;
    private final Map<Hash, Configuration> places = new ConcurrentHashMap<>();

    /** The closings for which a node waits that stops. */
    private final Map<Hash, CompletableFuture<Void>> awaited = new ConcurrentHashMap<>();

    private volatile @Nullable Consumer<SessionCommand> peer;

    /**
     * Removes what an earlier life has left, and waits for sessions.
     *
     * @param folder for everything that machines need
     * @param connected whether a provider can be reached; a consumer without tunnel has no better sign of its machine
     * @param troubles is told, in one line, what could not be made or removed
     * @throws IOException if the folder cannot be used
     */
    public Rentals(Machines machines, Path folder, Predicate<PeerId> connected, Consumer<String> troubles)
            throws IOException {
        this(machines, folder, (session, provider) -> connected.test(provider), troubles);
    }

    /** @param connected whether the machine of a session can be reached, at a provider */
    public Rentals(Machines machines, Path folder, BiPredicate<Hash, PeerId> connected, Consumer<String> troubles)
            throws IOException {
        this.connected = connected;
        this.keeper = new MachineKeeper(machines, folder, new Sessions(), troubles);
    }

    /** Begins to serve the peer whose book this listens to, when that has repeated its journal. */
    public void serve(Consumer<SessionCommand> commands) {
        peer = commands;
        places.keySet().forEach(session -> look(session, commands));
    }

    @Override
    public void moved(SessionKey session, Configuration machine) {
        CompletableFuture<Void> closing = awaited.get(session.session());
        if (closing != null
                && session.transaction().equals(CLOSING)
                && machine.state().name().equals("CLOSED")) {
            closing.complete(null);
        }
        // A stray message can create a state machine that never leaves its initial state.
        if (isMetering(session) && !machine.state().initial()) {
            places.put(session.session(), machine);
            Consumer<SessionCommand> commands = peer;
            if (commands != null) { // what a journal repeats is over
                look(session.session(), commands);
            }
        }
    }

    @Override
    public void stepped(SessionKey session, MachineInput input, Outcome outcome) {
        places.computeIfPresent(session.session(), (id, place) -> isMetering(session) ? outcome.next() : place);
    }

    private static boolean isMetering(SessionKey session) {
        return session.transaction().equals(ShippedTransactions.METERING.id())
                && session.role().equals(PROVIDER);
    }

    /** Brings a machine in line with what its session wants now. */
    private void look(Hash session, Consumer<SessionCommand> commands) {
        Configuration place = places.get(session);
        Hash machine = renewed.machine(session);
        if (isWaiting(session)) {
            Configuration current = places.get(renewed.current(machine));
            if (machine.equals(session)) {
                keeper.want(session);
            } else if (current != null) {
                commands.accept(new Metering(current).continuedBy(session));
            }
        } else if (place != null && IN_USE.contains(place.state().name())) {
            if (keeper.running(machine).isEmpty()) {
                // It was lost with an earlier life of this node, and another one would not have its key.
                commands.accept(ending(session, DIED));
            } else {
                keeper.pause(machine, () -> isPaused(renewed.current(machine)));
            }
        } else {
            places.remove(session);
            if (!renewed.current(machine).equals(session)) {
                renewed.withdraw(session);
            } else if (place == null || !handOver(machine, new Metering(place))) {
                keeper.drop(machine);
                renewed.forget(machine).ifPresent(this::turnAway);
            }
        }
    }

    /** Moves a VM whose session has ended to the one that waits for it; false if there is none. */
    private boolean handOver(Hash machine, Metering ended) {
        Hash next = renewed.next(machine).filter(this::isWaiting).orElse(null);
        if (next == null || !ended.handsOver() || !isRunning(machine) || !renewed.move(machine, next)) {
            return false;
        }
        // No founder can choose another time ahead.
        startLater(next, machine, ended.prepaidMillis(RuleSet.STANDARD));
        return true;
    }

    /** Repeats until the session has started: a busy peer drops commands, and the VM would run unpaid. */
    private void startLater(Hash session, Hash machine, long delayMillis) {
        CompletableFuture.delayedExecutor(delayMillis, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> keeper.running(machine)
                        .filter(running -> isWaiting(session))
                        .ifPresent(running -> {
                            start(session, running);
                            startLater(session, machine, READY_AGAIN_MILLIS);
                        }));
    }

    private void start(Hash session, Machines.Running machine) {
        tell(session, trigger(session, "ready", machine.key(), machine.madeOf(), new Text(machine.endpoint())));
    }

    /** Ends a session that gets no VM. */
    private void turnAway(Hash session) {
        tell(session, ending(session, "NO_MACHINE"));
    }

    /**
     * Reserves a running VM for its next session, in place of any earlier reservation.
     *
     * @return why not, or an empty text
     */
    public String reserveRenewal(Hash machine, Hash session) {
        Optional<Hash> replaced;
        synchronized (renewed) {
            Configuration current = places.get(renewed.current(machine));
            if (current == null || !isRunning(machine)) {
                return "the VM does not run any more";
            }
            if (isPaused(renewed.current(machine)) || isWaiting(renewed.current(machine))) {
                return "the VM waits for a receipt";
            }
            if (places.containsKey(session) || !renewed.machine(session).equals(session)) {
                return "this session has a VM already";
            }
            replaced = renewed.reserve(machine, session);
        }
        replaced.ifPresent(this::turnAway);
        return "";
    }

    /** The VM that a session pays for, or waits for. */
    public Hash machineOf(Hash session) {
        return renewed.machine(session);
    }

    /** Whether a session has taken over a VM that still runs, or is to. */
    public boolean isRenewal(Hash session) {
        Hash machine = renewed.machine(session);
        return !machine.equals(session) && isRunning(machine);
    }

    /** Whether the lock of a session is accepted, and the session has not ended. */
    public boolean hasBegun(Hash session) {
        return places.containsKey(session);
    }

    /** Ends the session for whose VM a renewal waits. */
    public void endBefore(Hash renewal) {
        Hash current = renewed.current(renewed.machine(renewal));
        if (!current.equals(renewal) && isWaiting(renewal)) {
            tell(current, ending(current, "DONE"));
        }
    }

    private boolean isWaiting(Hash session) {
        Configuration place = places.get(session);
        return place != null && place.state().name().equals(STARTING);
    }

    private boolean isPaused(Hash session) {
        Configuration place = places.get(session);
        return place != null && place.state().name().equals(PAUSED);
    }

    private final class Sessions implements MachineKeeper.Tenant {
        @Override
        public void ready(Hash session, Machines.Running machine) {
            start(session, machine);
        }

        @Override
        public void failed(Hash session) {
            turnAway(session);
        }

        @Override
        public void died(Hash machine) {
            Hash session = renewed.current(machine);
            tell(session, ending(session, DIED));
        }
    }

    /** Tells the peer something about a session that has not ended. */
    private void tell(Hash session, SessionCommand command) {
        Consumer<SessionCommand> commands = peer;
        if (commands != null && places.containsKey(session)) {
            commands.accept(command);
        }
    }

    private static SessionCommand ending(Hash session, String reason) {
        return trigger(session, "stop", new Value.EnumMember(reason));
    }

    private static SessionCommand trigger(Hash session, String trigger, Value... arguments) {
        SessionKey provider = new SessionKey(ShippedTransactions.METERING.id(), session, PROVIDER);
        return new SessionCommand.Trigger(provider, trigger, List.of(arguments));
    }

    /**
     * This node is about to stop. Everybody is shown what its consumers have signed, in case it does not come back in time. Then
     * their sessions end, or they would wait for their machines as in an outage; those who answer at once get their closings.
     */
    public void rest() {
        Consumer<SessionCommand> commands = peer;
        if (commands == null) {
            return;
        }
        expectStop();
        awaited.forEach((session, closing) -> {
            if (!closing.isDone()) {
                commands.accept(
                        new SessionCommand.Trigger(new SessionKey(CLOSING, session, PROVIDER), "rest", List.of()));
                tell(session, ending(session, LEAVES));
            }
        });
        CompletableFuture.allOf(awaited.values().toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, CLOSING_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    /** Lets {@link #rest} also see to the closings of the sessions that end between now and then. */
    public void expectStop() {
        places.keySet().forEach(session -> awaited.putIfAbsent(session, new CompletableFuture<>()));
    }

    /** Ends a VM's session, and removes the VM without waiting for that: the peer may be busy, or its disk full. */
    public void reclaim(Hash machine) {
        Hash session = renewed.current(machine);
        tell(session, ending(session, LEAVES));
        keeper.drop(machine);
    }

    /** Creates a VM for which no session pays. It runs until {@link #takeBack}. */
    public void lend(Hash machine) {
        keeper.want(machine);
    }

    /** Whether such a VM boots or runs. */
    public boolean isLent(Hash machine) {
        return keeper.isWanted(machine) && keeper.failure(machine).isEmpty();
    }

    public void takeBack(Hash machine) {
        keeper.drop(machine);
    }

    public Optional<Machines.Running> running(Hash machine) {
        return keeper.running(machine);
    }

    /** Machines that run. */
    public int size() {
        return keeper.size();
    }

    /** The sessions that take capacity, also by a machine that is still to be removed. */
    public List<Hash> present() {
        return keeper.present();
    }

    /** Whether the machine of a session runs. */
    public boolean isRunning(Hash session) {
        return keeper.running(session).isPresent();
    }

    /** Why the machine of a session was not made, if it was not. */
    public Optional<String> failure(Hash session) {
        return keeper.failure(session);
    }

    /** What could not be removed and is tried again, in words. */
    public List<String> troubles() {
        List<String> troubles = new ArrayList<>();
        keeper.left()
                .forEach((session, why) ->
                        troubles.add("the VM of session " + session.toHex().substring(0, 16) + " is not gone: " + why));
        return troubles;
    }

    @Override
    public Optional<Signature> answer(Hash session, ByteString nonce) {
        return keeper.running(renewed.machine(session)).flatMap(machine -> machine.answer(session, nonce));
    }

    @Override
    public boolean isConnected(Hash session, PeerId provider) {
        return connected.test(session, provider);
    }

    /** Nobody can look into a machine but its consumer. */

    /** Removes all machines. */
    @Override
    public void close() throws IOException {
        keeper.close();
    }
}
