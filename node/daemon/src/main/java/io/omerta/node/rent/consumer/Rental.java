package io.omerta.node.rent.consumer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.rent.offer.Asking;
import io.omerta.node.rent.payment.Bills;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.swarm.Fleet;
import io.omerta.protocol.job.JobEvent;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** What keeps one rented VM running, on the consumer's side: paid sessions, or a free lease. For use by several threads. */
public sealed interface Rental permits PaidRental, FreeRental {
    /**
     * What a rental needs of its node.
     *
     * @param warn takes a line for the node's log
     */
    record Ports(
            PeerId self, Payment payment, Bills bills, Asking asking, LongSupplier nowMillis, Consumer<String> warn) {}

    static Rental of(Rented rented, RentalState state, Ports ports) {
        return rented.microsPerHour() == 0
                ? new FreeRental(rented, state, ports)
                : new PaidRental(rented, state, ports);
    }

    /** A time as {@link #describe} gives it. */
    static String time(long millis) {
        return Instant.ofEpochSecond(millis / 1_000).toString();
    }

    /** As it was ordered. */
    Rented rented();

    /** Length and price as they are now. Does not block. */
    RentalState.Term current();

    /** Whether a session has the VM or is to have it. Does not block. */
    boolean has(Hash session);

    /** How the whole rental stands. Between two sessions it runs. */
    Payment.Standing standing();

    /** What the provider has said of the VM, once it runs. */
    Optional<Payment.Made> made();

    /** When the VM began to run; empty before. */
    OptionalLong startedMillis();

    /** When the rental ends if every renewal succeeds; empty before the VM runs. */
    OptionalLong endMillis();

    /**
     * What a rental costs.
     *
     * @param micros paid to its provider so far
     * @param feesMicros burnt by its locks so far
     * @param microsMax what counts against a limit: the most that it can cost with its fees, which is their sum once it has ended
     */
    record Cost(long micros, long feesMicros, long microsMax) {}

    Cost cost();

    /** Adds what its owner wants to know of the renewals of a running VM. */
    ObjectNode describe(ObjectNode machine);

    /**
     * Adds time and renews now. Time and price change only if that succeeds.
     *
     * @param microsPerHourMax 0 for the limit that holds now
     * @return why it has failed, or an empty text
     * @throws RentException if it cannot be tried now
     */
    CompletableFuture<String> extend(long seconds, long microsPerHourMax);

    /** Whether a renewal waits for its lock to be firm, which takes long. */
    boolean waitsLong();

    /** Lets the VM go on while this node is away. */
    Fleet.Leave leave();

    /** Takes the next step; to be called every second or so. */
    void look(boolean isWanted);

    /** Removes its files. */
    void delete() throws IOException;

    /** The price that has stopped the last renewal, if it is within a limit. */
    default Optional<JobEvent.PriceRose> rise(long limitMicros) {
        return Optional.empty();
    }

    /** The trust limit for which its provider holds the VM back, or an empty text. Does not block. */
    default String holdUp() {
        return "";
    }

    /** Whether it has a {@link #holdUp}, or had one when it ended. */
    default boolean wasHeldUp() {
        return false;
    }

    /** Lets later renewals cost up to this. */
    default void acceptPrice(long microsPerHour) {}
}
