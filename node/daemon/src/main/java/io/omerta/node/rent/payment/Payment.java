package io.omerta.node.rent.payment;

import io.omerta.node.swarm.Fleet;
import io.omerta.protocol.rental.Metering;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Optional;

/**
 * Port: how a consumer pays for a session. Everything else about renting is the same whatever stands behind it.
 */
public interface Payment {
    /**
     * What is bought.
     *
     * @param salt from which the session's id follows, see {@link io.omerta.protocol.session.SessionId}
     * @param amountMicros most that is spent
     * @param mayLeave whether the consumer may be away while it lasts, see {@link #leave}
     */
    record Purchase(
            Hash session, ByteString salt, PeerId provider, long amountMicros, long microsPerHour, boolean mayLeave) {}

    /** How far a session is, for its owner. */
    enum Stage {
        /** Money is being set aside. */
        LOCKING,
        /** It is, and the provider makes the machine. */
        LOCKED,
        /** The machine runs and is paid for. */
        RUNNING,
        /** It has ended; the bill is being agreed on. */
        SETTLING,
        /** All is over. */
        OVER
    }

    /**
     * How a session stands.
     *
     * @param problem why nothing came of it, or an empty text
     * @param paidMicros what it has cost, if it is over
     */
    record Standing(Stage stage, String problem, long paidMicros, boolean lacksMoney) {
        public Standing(Stage stage, String problem, long paidMicros) {
            this(stage, problem, paidMicros, false);
        }
    }

    /**
     * Why a provider holds a VM back: it has reached a trust limit, and waits until the lock is firm.
     *
     * @param isBrief whether that is to be expected within {@link #firmMillis}
     */
    record HoldUp(String text, boolean isBrief) {}

    /** Empty unless the VM of a session waits or pauses for that reason. */
    default Optional<HoldUp> holdUp(Hash session) {
        return Optional.empty();
    }

    /** How long a lock takes to become firm, if all goes well. */
    default long firmMillis() {
        return 0;
    }

    /** Why a lock for which its provider waits will not be firm sooner than {@link #firmMillis}; empty if it may be, or is already. */
    default String notFirmSoon(Hash session) {
        return "";
    }

    /** Why no lock can be made now, whoever it is for; or an empty text. */
    default String obstacle() {
        return "";
    }

    /** Why no lock should be made for this provider, with the next step. */
    default Optional<String> conflict(PeerId provider) {
        return Optional.empty();
    }

    /** Why what this node has earned is not being confirmed, or an empty text. */
    default String unconfirmed() {
        return "";
    }

    /** Why an amount cannot be locked now, and when it can be; empty if the account seems to have it. */
    default Optional<String> shortfall(long amountMicros) {
        return Optional.empty();
    }

    /** Sets money aside; the session begins by itself when that is done. */
    void begin(Purchase purchase);

    /** How a session stands now. */
    Standing standing(Hash session);

    /**
     * What a provider has signed of a machine.
     *
     * @param key with which it answers
     * @param madeOf see {@link io.omerta.node.machine.Image#digest}; zeros for a bare process
     */
    record Made(PeerId key, ByteString madeOf) {
        public boolean contradicts(ByteString ordered) {
            return !madeOf.equals(ordered) && !madeOf.equals(ByteString.of(new byte[Hash.BYTES]));
        }
    }

    /** Nothing before the machine runs. */
    default Optional<Made> made(Hash session) {
        return Optional.empty();
    }

    /** Whether the journal has anything of a session. */
    default boolean knows(Hash session) {
        return true;
    }

    /** The metering of a session, once its lock is made. */
    default Optional<Metering> metering(Hash session) {
        return Optional.empty();
    }

    /**
     * Says that a session whose lock is made renews another one, and passes on how long the rental has run.
     */
    default void renews(Hash next, Hash current) {}

    /** Waits until what {@link #standing} has reported survives a crash; false if the node cannot write now. Only renewals need it. */
    default boolean sync() {
        return true;
    }

    /** Ends a session. */
    void end(Hash session);

    /**
     * Lets a session go on while its consumer is away, and others say what it owes meanwhile.
     *
     * @param limitMicros most that it may cost in all
     * @param untilMillis until when, since 1970
     * @return how far that has come; it may be called again to learn more
     */
    default Fleet.Leave leave(Hash session, long limitMicros, long untilMillis) {
        return Fleet.Leave.GOES_ON;
    }

    /** The consumer has what the VM of a session holds, and so signs for any time in which it was away. Does not block. */
    default void fetched(Hash session) {}
}
