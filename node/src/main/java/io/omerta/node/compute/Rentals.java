package io.omerta.node.compute;

import io.omerta.node.peer.SessionBook;
import io.omerta.protocol.machine.Configuration;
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
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Gives each session of a provider its machine: there is one as long as the session wants it, and none otherwise. This is
 * where the transaction that watches sessions meets the machines, which know nothing of it.
 */
public final class Rentals implements ComputePort, SessionBook.Listener, AutoCloseable {
    private static final String PROVIDER = "Provider";
    private static final long CLOSING_SECONDS = 3;

    /**
     * How a version of the transaction speaks of machines.
     *
     * @param wants the state of a session that waits for its machine
     * @param uses the states in which a machine is in use
     * @param pauses of these the one in which it stands still, if there is one
     * @param ready the trigger that says that a machine is there
     * @param end the trigger that ends a session
     * @param died the reason for that when the machine is gone
     * @param over the same when its time is over
     * @param unmade the same when the machine could not be made; empty if the session must find that out by waiting
     */
    private record Form(
            String transaction,
            String wants,
            Set<String> uses,
            String pauses,
            String ready,
            String end,
            String died,
            String over,
            String unmade) {}

    private static final List<Form> FORMS = List.of(
            new Form(
                    ShippedTransactions.CABAL_ATTESTATION.id(),
                    "VM_PROVISIONING",
                    Set.of("WAITING_FOR_VERIFICATION", "EVALUATING_VERIFICATION", "VM_RUNNING"),
                    "",
                    "allocate_vm",
                    "cancel_session",
                    "VM_DIED",
                    "TIMEOUT",
                    ""),
            new Form(
                    ShippedTransactions.METERING.id(),
                    "STARTING",
                    Set.of("RUNNING", "RUNNING_OUT", "PAUSED"),
                    "PAUSED",
                    "ready",
                    "stop",
                    "MACHINE_DIED",
                    "TIME_IS_OVER",
                    "NO_MACHINE"));

    /** Where a session is. */
    private record Place(Form form, String state) {}

    private final MachineKeeper keeper;
    private final BiPredicate<Hash, PeerId> connected;
    private final Map<Hash, Place> places = new ConcurrentHashMap<>();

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
                && session.transaction().equals(ShippedTransactions.CLOSING.id())
                && machine.state().name().equals("CLOSED")) {
            closing.complete(null);
        }
        for (Form form : FORMS) {
            if (session.transaction().equals(form.transaction())
                    && session.role().equals(PROVIDER)) {
                places.put(session.session(), new Place(form, machine.state().name()));
                Consumer<SessionCommand> commands = peer;
                if (commands != null) { // what a journal repeats is over
                    look(session.session(), commands);
                }
            }
        }
    }

    /** Brings a machine in line with what its session wants now. */
    private void look(Hash session, Consumer<SessionCommand> commands) {
        Place place = places.get(session);
        if (place != null && place.state().equals(place.form().wants())) {
            keeper.want(session);
        } else if (place != null && place.form().uses().contains(place.state())) {
            if (keeper.running(session).isEmpty()) {
                // It was lost with an earlier life of this node, and another one would not have its key.
                commands.accept(ending(session, place.form(), place.form().died()));
            } else if (!place.form().pauses().isEmpty()) {
                keeper.pause(session, () -> isPaused(session));
            }
        } else {
            places.remove(session);
            keeper.drop(session);
        }
    }

    private boolean isPaused(Hash session) {
        Place place = places.get(session);
        return place != null && place.state().equals(place.form().pauses());
    }

    private final class Sessions implements MachineKeeper.Tenant {
        @Override
        public void ready(Hash session, Machines.Running machine) {
            tell(
                    session,
                    form -> trigger(
                            session,
                            form,
                            form.ready(),
                            machine.key(),
                            machine.madeOf(),
                            new Text(machine.endpoint())));
        }

        @Override
        public void failed(Hash session) {
            Place place = places.get(session);
            if (place != null && !place.form().unmade().isEmpty()) {
                tell(session, form -> ending(session, form, form.unmade()));
            }
        }

        @Override
        public void died(Hash session) {
            tell(session, form -> ending(session, form, form.died()));
        }
    }

    /** Tells the peer something about a session that has not ended. */
    private void tell(Hash session, Function<Form, SessionCommand> command) {
        Consumer<SessionCommand> commands = peer;
        Place place = places.get(session);
        if (commands != null && place != null) {
            commands.accept(command.apply(place.form()));
        }
    }

    private static SessionCommand ending(Hash session, Form form, String reason) {
        return trigger(session, form, form.end(), new Value.EnumMember(reason));
    }

    private static SessionCommand trigger(Hash session, Form form, String trigger, Value... arguments) {
        SessionKey provider = new SessionKey(form.transaction(), session, PROVIDER);
        return new SessionCommand.Trigger(provider, trigger, List.of(arguments));
    }

    /**
     * This node is about to stop. Everybody is shown what its consumers have signed, in case it does not come back in time. Then
     * their sessions end, or they would wait for their machines for ten minutes; those who answer at once get their closings.
     */
    public void rest() {
        Consumer<SessionCommand> commands = peer;
        if (commands == null) {
            return;
        }
        places.forEach((session, place) -> {
            if (place.form().transaction().equals(ShippedTransactions.METERING.id())) {
                awaited.putIfAbsent(session, new CompletableFuture<>());
                commands.accept(new SessionCommand.Trigger(
                        new SessionKey(ShippedTransactions.CLOSING.id(), session, PROVIDER), "rest", List.of()));
                commands.accept(ending(session, place.form(), "PROVIDER_LEAVES"));
            }
        });
        CompletableFuture.allOf(awaited.values().toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, CLOSING_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    /** Ends a session whose time is over. */
    public void end(Hash session) {
        tell(session, form -> ending(session, form, form.over()));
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
                .forEach((session, why) -> troubles.add(
                        "the machine of session " + session.toHex().substring(0, 16) + " is not gone: " + why));
        return troubles;
    }

    @Override
    public Optional<Signature> answer(Hash session, ByteString nonce) {
        return keeper.running(session).flatMap(machine -> machine.answer(session, nonce));
    }

    @Override
    public boolean isConnected(Hash session, PeerId provider) {
        return connected.test(session, provider);
    }

    /** Nobody can look into a machine but its consumer. */
    @Override
    public boolean confirmsMisuse(Hash session, String classification, Hash evidence) {
        return false;
    }

    /** Removes all machines. */
    @Override
    public void close() throws IOException {
        keeper.close();
    }
}
