package io.omerta.node.rent.provider;

import io.omerta.node.machine.Order;
import io.omerta.node.rent.offer.OfferTerms;
import io.omerta.protocol.rental.Notice;
import io.omerta.protocol.wire.Hash;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** A VM that a provider has reserved for a consumer, and what has become of it. Guarded by its {@link ProviderService}. */
final class Promise {
    /** How long it holds without a VM. */
    static final long LIFE_NANOS = 900_000_000_000L;

    final Order order;
    final long microsPerHour;
    final long seconds;
    volatile long until;
    final long began = System.nanoTime();
    volatile long fetchedBytes;
    volatile String trouble = "";
    volatile boolean ready;

    @Nullable
    Future<?> fetch;

    /** The price of the VM's latest session, as of the last request for a renewal. */
    long lastMicros;

    /** The session of that request. */
    @Nullable
    Hash renewal;

    InputCache.@Nullable Request inputs;

    /** There is a machine for it, or was; that it is remembered takes no place. */
    boolean used;

    /** A free lease has begun for it, which happens once. */
    boolean leased;

    /** The notice at whose end its VM was removed. */
    @Nullable
    Notice notice;

    volatile Departure departure = Departure.RELEASED;

    /** No machine comes of it any more. The first reason holds. */
    void fail(String why) {
        if (trouble.isEmpty()) {
            trouble = why;
        }
        if (fetch != null) {
            fetch.cancel(true);
        }
    }

    /** Whether a machine may still come of it. */
    boolean isOpen() {
        return !used && trouble.isEmpty();
    }

    Promise(Order order, OfferTerms offered, boolean isFree) {
        this.order = order;
        this.microsPerHour = isFree ? 0 : offered.price().microsFor(order.size());
        this.lastMicros = microsPerHour;
        this.seconds = offered.seconds();
        this.until = System.nanoTime() + LIFE_NANOS;
    }
}
