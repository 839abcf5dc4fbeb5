package io.omerta.sim.network;

import io.omerta.sim.kernel.EventHandler;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.DisconnectHandler.Reason;
import io.omerta.sim.network.fault.Conditions;
import io.omerta.sim.network.transport.ReliableTransport;
import io.omerta.sim.network.transport.TransportOptions;
import io.omerta.sim.network.transport.Wire;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Carries the packets of the reliable transport over the links, delays and faults that datagrams meet. */
final class PacketWire implements Wire, NodeLifecycle {
    private final EventKernel kernel;
    private final Conditions conditions;
    private final NodeStates states;
    private final Carrier carrier;
    private final Endpoints endpoints;
    private final Carrier.PacketEvents events;
    private final ReliableTransport transport;
    private final Supplier<@Nullable Disconnections> disconnections;

    PacketWire(
            EventKernel kernel,
            Conditions conditions,
            NodeStates states,
            Carrier carrier,
            Endpoints endpoints,
            TransportOptions options,
            Supplier<@Nullable Disconnections> disconnections) {
        this.disconnections = disconnections;
        this.kernel = kernel;
        this.conditions = conditions;
        this.states = states;
        this.carrier = carrier;
        this.endpoints = endpoints;
        EventHandler arrival =
                (to, source, number, from, size, action) -> ((Runnable) Objects.requireNonNull(action)).run();
        this.events = new Carrier.PacketEvents(
                kernel.eventType("packet", carrier.atReceiver(arrival)),
                kernel.eventType("packet at downlink", carrier.atDownlink(null)));
        this.transport = new ReliableTransport(kernel, options, this);
        states.addLifecycle(this);
    }

    ReliableTransport transport() {
        return transport;
    }

    Carrier.PacketEvents events() {
        return events;
    }

    boolean send(
            int kind, int from, int to, int sizeBytes, long payload, @Nullable Object body, long sentAt, long readyAt) {
        Message message = new Message(
                kind, from, to, sizeBytes, payload, body, sentAt, readyAt + conditions.processingDelayNanos(from));
        Disconnections listening = disconnections.get();
        Reason untold = listening == null ? null : listening.untold(from, to);
        if (untold == null) {
            return transport.send(message);
        }
        drop(
                message,
                switch (untold) {
                    case RESET, REFUSED -> Failure.RECEIVER_DOWN;
                    case TIMED_OUT -> Failure.TIMED_OUT;
                    case OVERFLOW -> Failure.BUFFER_FULL;
                });
        return false;
    }

    @Override
    public boolean reportsBroken(int node, int peer, Failure failure, boolean wasEstablished) {
        Disconnections listening = disconnections.get();
        if (listening != null) {
            listening.onBroken(
                    node,
                    peer,
                    switch (failure) {
                        case SENDER_DOWN, RECEIVER_DOWN -> wasEstablished ? Reason.RESET : Reason.REFUSED;
                        case TIMED_OUT -> Reason.TIMED_OUT;
                        case BUFFER_FULL -> Reason.OVERFLOW;
                    });
        }
        return listening != null;
    }

    @Override
    public void onDraining(int node, int peer, boolean begins) {
        Disconnections listening = disconnections.get();
        if (listening != null) {
            listening.onDraining(node, peer, begins);
        }
    }

    @Override
    public Wire.Path path(int from, int to) {
        return carrier.path(from, to, events);
    }

    @Override
    public boolean isUp(int node) {
        return states.isUp(node);
    }

    /** As the same event that delivers a datagram, so that it waits at a paused node and appears in traces. */
    @Override
    public void deliver(Message message) {
        kernel.schedule(
                kernel.now(),
                message.from() + 1,
                endpoints.kind(message.kind()).delivery,
                message.to(),
                message.payload(),
                Envelope.of(message.from(), message.sizeBytes(), false),
                message.sentNanos(),
                message.body());
    }

    @Override
    public void drop(Message message, Failure failure) {
        endpoints.drop(
                endpoints.kind(message.kind()),
                message.to(),
                message.payload(),
                Envelope.of(message.from(), message.sizeBytes(), false),
                switch (failure) {
                    case SENDER_DOWN -> DropReason.SENDER_DOWN;
                    case RECEIVER_DOWN -> DropReason.RECEIVER_DOWN;
                    case BUFFER_FULL -> DropReason.QUEUE_FULL;
                    case TIMED_OUT -> isPartitioned(message.from(), message.to())
                            ? DropReason.PARTITION
                            : DropReason.LOSS;
                });
    }

    private boolean isPartitioned(int one, int other) {
        return conditions.blocked(one, other) || conditions.blocked(other, one);
    }

    @Override
    public void onCrash(int node, boolean durableStateLost) {
        transport.onCrash(node);
    }
}
