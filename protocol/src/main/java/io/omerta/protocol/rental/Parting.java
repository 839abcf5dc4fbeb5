package io.omerta.protocol.rental;

import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Ends rentals with peers that are about to be disconnected for good, while their locks can still be closed. */
public final class Parting {
    private static final String PROVIDER = "Provider";
    private static final String CONSUMER = "Consumer";

    private Parting() {}

    /** The commands that end one side of a session; none if it is no running rental with such a peer. */
    public static List<SessionCommand> commands(SessionKey key, MachineView machine, Predicate<PeerId> isCutOff) {
        boolean isProvider = isProviders(key);
        if (!key.transaction().equals(ShippedTransactions.METERING.id())
                || machine.state().terminal()
                || !isWith(key, machine, isCutOff)) {
            return List.of();
        }
        SessionCommand stop = new SessionCommand.Trigger(
                key, "stop", List.of(new Value.EnumMember(isProvider ? "PROVIDER_LEAVES" : "DONE")));
        return isProvider ? List.of(new SessionCommand.Trigger(closing(key), "rest", List.of()), stop) : List.of(stop);
    }

    /**
     * The state machine that closes the lock of a rental with such a peer. It has to be awaited whoever has ended the rental, and also if
     * that was before the peer was cut off.
     */
    public static Optional<SessionKey> awaited(SessionKey key, MachineView machine, Predicate<PeerId> isCutOff) {
        boolean hasLock = key.transaction().equals(ShippedTransactions.METERING.id())
                || key.transaction().equals(ShippedTransactions.CLOSING_V3.id());
        return hasLock && isWith(key, machine, isCutOff) ? Optional.of(closing(key)) : Optional.empty();
    }

    /** Whether this side sends the closing. */
    public static boolean isProviders(SessionKey key) {
        return key.role().equals(PROVIDER);
    }

    private static boolean isWith(SessionKey key, MachineView machine, Predicate<PeerId> peers) {
        return (isProviders(key) || key.role().equals(CONSUMER))
                && !machine.state().initial()
                && machine.variable(isProviders(key) ? "consumer" : "provider") instanceof PeerId other
                && peers.test(other);
    }

    /** The same side's state machine that closes the lock. */
    private static SessionKey closing(SessionKey metering) {
        return new SessionKey(ShippedTransactions.CLOSING_V3.id(), metering.session(), metering.role());
    }

    public static boolean isClosed(MachineView closing) {
        return closing.state().terminal() || closing.state().name().equals("CLOSED");
    }
}
