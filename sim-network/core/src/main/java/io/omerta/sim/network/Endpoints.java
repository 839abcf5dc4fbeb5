package io.omerta.sim.network;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.fault.ChosenFault.Step;
import io.omerta.sim.network.fault.Conditions;
import io.omerta.sim.network.fault.NodeControl.PathTest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where messages begin and end: counts them, and tells observers and handlers. */
final class Endpoints {
    private final EventKernel kernel;
    private final Conditions conditions;
    private final NodeStates states;
    private final int heldLimit;

    // Arrays, because every message walks them.
    private MessageKind[] kinds = {};
    private NetworkObserver[] observers = {};

    Endpoints(EventKernel kernel, Conditions conditions, NodeStates states, int heldLimit) {
        this.kernel = kernel;
        this.conditions = conditions;
        this.states = states;
        this.heldLimit = heldLimit;
    }

    MessageKind declare(String name, MessageHandler handler) {
        MessageKind kind = new MessageKind(kinds.length, name, handler);
        kinds = Arrays.copyOf(kinds, kinds.length + 1);
        kinds[kind.index] = kind;
        return kind;
    }

    MessageKind kind(int index) {
        if (index < 0 || index >= kinds.length) {
            throw new IllegalArgumentException(
                    index + " is not a kind of message; pass the number that messageKind(name, handler) returned");
        }
        return kinds[index];
    }

    /** Null for any other type of event. */
    @Nullable
    MessageKind deliveredBy(int eventType) {
        for (MessageKind kind : kinds) {
            if (kind.delivery == eventType) {
                return kind;
            }
        }
        return null;
    }

    List<MessageKind> kinds() {
        return List.of(kinds);
    }

    void addObserver(NetworkObserver observer) {
        observers = Arrays.copyOf(observers, observers.length + 1);
        observers[observers.length - 1] = observer;
    }

    void sent(MessageKind kind, int from, int to, int sizeBytes, long payload, @Nullable Object body) {
        long now = kernel.now();
        kind.traffic.countSent(sizeBytes);
        conditions.triggers().onStep(from, Step.SEND, kind.traffic.kind());
        if (states.observer != null) {
            states.observer.onSend(new NodeObserver.Message(kind.traffic.kind(), from, to, now, payload, body));
        }
        for (NetworkObserver observer : observers) {
            observer.onSent(now, kind.index, from, to, sizeBytes);
        }
    }

    /** The last bit has reached the node, which may not be able to take the message now. */
    void arrive(MessageKind kind, int to, long payload, long envelope, long sentAt, @Nullable Object body) {
        if (!conditions.clear(to, to)) {
            if (!states.isUp(to)) {
                drop(kind, to, payload, envelope, DropReason.RECEIVER_DOWN);
                return;
            }
            if (states.holdsMessages(to)) {
                if (!states.hold(kind.delivery, to, payload, envelope, sentAt, body)) {
                    drop(kind, to, payload, envelope, DropReason.QUEUE_FULL);
                }
                return;
            }
        }
        Processors processors = states.processors;
        if (Envelope.isCorrupted(envelope)) {
            drop(kind, to, payload, envelope, DropReason.CORRUPTED);
        } else if (processors == null || !processors.isOccupied(to)) {
            deliver(kind, to, payload, envelope, sentAt, body);
        } else if (processors.waitingInputs(to) >= heldLimit) {
            drop(kind, to, payload, envelope, DropReason.QUEUE_FULL);
        } else {
            processors.addInput(
                    to,
                    new Processors.Task(
                            kind.index,
                            () -> deliver(kind, to, payload, envelope, sentAt, body),
                            () -> drop(kind, to, payload, envelope, DropReason.RECEIVER_DOWN)));
        }
    }

    private void deliver(MessageKind kind, int to, long payload, long envelope, long sentAt, @Nullable Object body) {
        int from = Envelope.from(envelope);
        int sizeBytes = Envelope.sizeBytes(envelope);
        kind.traffic.countDelivered(sizeBytes);
        long now = kernel.now();
        for (NetworkObserver observer : observers) {
            observer.onDelivered(now, kind.index, from, to, sizeBytes, now - sentAt);
        }
        if (states.observer != null) {
            states.observer.onReceive(new NodeObserver.Message(kind.traffic.kind(), from, to, sentAt, payload, body));
        }
        conditions.triggers().onStep(to, Step.RECEIVE, kind.traffic.kind());
        states.acting = to;
        kind.handler.onMessage(to, from, payload, sizeBytes, body);
        states.acting = NodeStates.NOBODY;
    }

    /** Returns false, which is what {@code send} returns for a dropped message. */
    boolean drop(MessageKind kind, int to, long payload, long envelope, DropReason reason) {
        int from = Envelope.from(envelope);
        kind.traffic.countDropped(reason);
        long now = kernel.now();
        for (NetworkObserver observer : observers) {
            observer.onDropped(now, kind.index, from, to, Envelope.sizeBytes(envelope), reason);
        }
        kind.handler.onDropped(to, from, payload, reason);
        return false;
    }

    /** Messages of a kind that are in no link's queue, and wait for their delivery event or a processor. */
    long pending(MessageKind kind) {
        long[] count = {states.processors == null ? 0 : states.processors.waitingMessages(kind.index)};
        kernel.forEachPending(
                kind.delivery,
                (handle, time, source, to, a, b, c, body) -> count[0] += body instanceof Transit ? 0 : 1);
        return count[0];
    }

    /**
     * Finds the messages on some paths that wait only for their delivery event.
     *
     * @return actions that drop them. They run afterwards, because a handler that is told may send again: that message is not doomed
     */
    List<Runnable> doomDeliveries(PathTest test, DropReason reason) {
        List<Runnable> drops = new ArrayList<>();
        for (MessageKind kind : kinds) {
            kernel.forEachPending(kind.delivery, (handle, time, source, to, payload, envelope, sentAt, body) -> {
                if (!(body instanceof Transit) && test.covers(Envelope.from(envelope), to)) {
                    drops.add(() -> {
                        kernel.cancel(handle);
                        drop(kind, to, payload, envelope, reason);
                    });
                }
            });
        }
        return drops;
    }

    /** Counts a duplicate and returns its body. */
    @Nullable
    Object duplicate(MessageKind kind, int from, int to, long payload, @Nullable Object body) {
        kind.traffic.countDuplicate();
        kind.handler.onDuplicated(to, from, payload);
        return kind.handler.copied(body);
    }
}
