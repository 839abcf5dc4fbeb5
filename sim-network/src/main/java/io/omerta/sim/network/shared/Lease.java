package io.omerta.sim.network.shared;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.Hash;
import org.jspecify.annotations.Nullable;

/** A real session of a rental, as far as it has come. */
public final class Lease {
    /** Is told in events of their own: either of a refusal, or of the start and the end. */
    public interface Listener {
        void refused();

        void started();

        /** @param paidMicros by the first side that knows it */
        void ended(long servedSeconds, long paidMicros);
    }

    /** What a consumer asks for, and how long the lock may last. */
    public record Terms(long amountMicros, long rateMicros, long lockSeconds) {}

    final Hash session;
    final Resident consumer;
    final Resident provider;
    final Terms terms;
    final Listener listener;
    final long askedNanos;
    final int providerDisk;
    final int consumerDisk;

    @Nullable
    MoneyLock lock;

    /** Whether its amount is still among the consumer's {@link Resident#orderedMicros}. */
    boolean isOrdered = true;

    boolean isVmRunning;
    boolean isStarted;
    boolean isOver;
    boolean wasFirm;
    long deadline;

    /** For how long the consumer had reached its VM when it last looked, and when that was. */
    long seenMillis;

    long lookedNanos;

    /** The highest receipt that the provider has taken. */
    long earnedMicros;

    Lease(Hash session, Resident consumer, Resident provider, Terms terms, Listener listener, long nowNanos) {
        this.session = session;
        this.consumer = consumer;
        this.provider = provider;
        this.terms = terms;
        this.listener = listener;
        this.askedNanos = nowNanos;
        this.providerDisk = provider.disksLost;
        this.consumerDisk = consumer.disksLost;
    }
}
