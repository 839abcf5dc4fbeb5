package io.omerta.sim.network;

import io.omerta.sim.kernel.EventHandler;
import io.omerta.sim.network.fault.NodeControl.PathTest;
import io.omerta.sim.network.transport.Wire;
import org.jspecify.annotations.Nullable;

/** Takes datagrams and packets from one node to another, under one {@link Contention} model. */
sealed interface Carrier permits UnsharedCarrier, QueuedCarrier {
    /**
     * Sends a datagram.
     *
     * @param sentAt when the model sent it
     * @param readyAt when it reaches the uplink, unless its sender is slow
     * @return false if it was dropped at once
     */
    boolean send(
            MessageKind kind,
            int from,
            int to,
            int sizeBytes,
            long payload,
            @Nullable Object body,
            long sentAt,
            long readyAt);

    /** One direction of a connection of the reliable transport. */
    Wire.Path path(int from, int to, PacketEvents events);

    /** The types of the events that carry packets. */
    record PacketEvents(int arrival, int downlink) {}

    /** The handler of the events at which a kind of datagram, or a packet if null, reaches a downlink. */
    EventHandler atDownlink(@Nullable MessageKind kind);

    /** The handler of the events at which something arrives, given one that expects the sender's body. */
    EventHandler atReceiver(EventHandler receiver);

    /** Datagrams of a kind that are on their way through queues. */
    long queued(MessageKind kind);

    /** Lets a node's links run at a fraction of their rate, also for what they are transmitting. */
    void setRates(int node, double factor);

    /** See {@link Network#promiseNoOwnFaults}. */
    default void promiseNoOwnFaults() {}

    /** A node has crashed. */
    void onCrash(int node);

    /** A node that was down is up again. */
    void onRestart(int node);

    /** A partition has begun. */
    void onCut(PathTest cut);

    /**
     * Drops what is on its way along some paths.
     *
     * @param packets null unless the transport is reliable
     */
    void dropInFlight(PathTest test, DropReason reason, @Nullable PacketEvents packets);

    /** The longest time that anything had to wait for one link, at its full rate. */
    long longestWaitNanos();
}
