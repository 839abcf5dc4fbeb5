package io.omerta.sim.network.host;

import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.MachineFactory;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.host.Rejection;
import io.omerta.protocol.wire.StructuralHash;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.MessageHandler;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeLifecycle;
import java.util.BitSet;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Runs a protocol machine on every node of a network: peers are nodes, time is the node's own clock, messages take the
 * network's links, and faults of the network are faults of the machine. A crash takes the machine and everything that is
 * not durable; a restart gives a fresh machine the journal.
 *
 * <p>The trace covers contents: messages, commands and emitted events carry a hash of theirs.
 */
public final class SimHost {
    private final Network network;
    private final EventKernel kernel;
    private final MachineFactory factory;
    private final SimHostOptions options;
    private final HostListener listener;
    private final Eavesdropper eavesdropper;

    /** Null for a node that has had nothing to do. */
    private final @Nullable HostedNode[] nodes;

    /** Those of them that have been started. */
    private final BitSet idle = new BitSet();

    private final StructuralHash content = new StructuralHash();
    private final long[] rejections = new long[Rejection.values().length];

    /** Null if messages are sent once. */
    private final @Nullable Repetition repetition;

    private Route route = this::transmit;

    private final int messageKind;
    private final int startKind;
    private final int timerKind;
    private final int durabilityKind;
    private final int commandKind;
    private final int commandType;
    private final int emittedType;

    /**
     * @param kind name of the kind of message that carries the machines' payloads, for traces and reports
     */
    public SimHost(
            Network network, String kind, MachineFactory factory, SimHostOptions options, HostListener listener) {
        this(network, kind, factory, options, listener, Eavesdropper.NOBODY);
    }

    /** Like the other one, with somebody on the wire. */
    public SimHost(
            Network network,
            String kind,
            MachineFactory factory,
            SimHostOptions options,
            HostListener listener,
            Eavesdropper eavesdropper) {
        this.eavesdropper = eavesdropper;
        this.network = network;
        this.kernel = network.kernel();
        this.factory = factory;
        this.options = options;
        this.listener = listener;
        this.nodes = new HostedNode[network.nodes()];

        network.stopClocksAt(-options.epochNanos());
        messageKind = network.messageKind(kind, new Delivery());
        startKind = network.timerKind(kind + ": start", (node, unused) -> startAt(node));
        timerKind = network.timerKindWithBody(kind + ": timer", (node, run, body) -> at(node).timerRanOut(run, body));
        durabilityKind = network.timerKind(kind + ": entry durable", (node, unused) -> at(node).oldestEntryIsDurable());
        commandKind = network.timerKind(kind + ": command taken", (node, number) -> at(node).takeCommand(number));
        commandType =
                kernel.eventType(kind + ": command", (node, source, hash, b, c, body) -> commandReaches(node, body));
        // Executed only to be in the trace.
        emittedType = kernel.eventType(kind + ": emitted", (node, source, event, detail, c, body) -> {});
        repetition = options.repeatsMessages() ? new Repetition(network, kind, this::transmit) : null;
        network.addLifecycle(new Lifecycle());
    }

    /** Decides what becomes of a message that a machine sends. */
    public interface Route {
        /** May {@link SimHost#transmit} it, now or later. */
        void send(int from, int to, Parcel payload);
    }

    /** Without a route, every message is transmitted at once. */
    public void route(Route other) {
        route = other;
    }

    void dispatch(int from, int to, Parcel payload) {
        route.send(from, to, payload);
    }

    private void startAt(int node) {
        if (nodes[node] == null && factory.startsIdle(node)) {
            idle.set(node);
        } else {
            compact(node);
            at(node).start(factory.create(node));
        }
    }

    private HostedNode at(int node) {
        HostedNode hosted = nodes[node];
        return hosted == null ? made(node) : hosted;
    }

    private HostedNode made(int node) {
        HostedNode hosted = new HostedNode(this, node, options.limits());
        nodes[node] = hosted;
        if (idle.get(node)) {
            hosted.start(factory.create(node));
        }
        return hosted;
    }

    private final class Lifecycle implements NodeLifecycle {
        @Override
        public void onCrash(int node, boolean durableStateLost) {
            idle.clear(node);
            if (nodes[node] == null) {
                return;
            }
            at(node).stop();
            if (durableStateLost) {
                at(node).loseJournal();
            }
        }

        @Override
        public void onRestart(int node) {
            startAt(node);
        }
    }

    /** Starts the machine of every node, now and in the order of the nodes. Before that they take no input. */
    public void start() {
        for (int node = 0; node < nodes.length; node++) {
            network.startTimer(node, startKind, 0, 0);
        }
    }

    /**
     * Gives a machine a command at a time. At a paused node the command waits; at a node that is down then it is refused.
     *
     * @param timeNanos virtual time, not before now
     */
    public void command(int node, String name, byte[] argument, long timeNanos) {
        if (!isPeer(node)) {
            throw new IllegalArgumentException("command \"" + name + "\" is for node " + node
                    + ", but nodes are numbered 0 to " + (nodes.length - 1));
        }
        long hash = ContentHash.of(name) ^ Long.rotateLeft(ContentHash.of(argument), 1);
        Input.Command command = new Input.Command(name, argument.clone());
        kernel.schedule(timeNanos, source(node), commandType, node, hash, 0, 0, command);
    }

    /** Gives a machine a command within the present event, also at a paused node. Nothing happens if it is down. */
    @API(status = API.Status.INTERNAL)
    public void commandAtOnce(int node, Input.Command command) {
        at(node).give(command);
    }

    /** Compacts the journal of a node that may be running, as a restart would. */
    @API(status = API.Status.INTERNAL)
    public void compact(int node) {
        at(node).compact(journal -> factory.compacted(node, clockNanos(node), journal));
    }

    private void commandReaches(int node, @Nullable Object body) {
        if (!(body instanceof Input.Command command)) {
            return;
        }
        if (at(node).machine() == null) {
            reject(node, Rejection.NOT_RUNNING);
            lose(node, command);
        } else {
            // As a timer, because those wait while the node is paused and are gone when it crashes.
            network.startTimer(node, commandKind, 0, at(node).queueCommand(command));
        }
    }

    /** Hands payloads over: each belongs to the machine that receives it. */
    private final class Delivery implements MessageHandler {
        @Override
        public void onMessage(int to, int from, long hash, int sizeBytes, @Nullable Object body) {
            if (body instanceof Parcel payload) {
                at(to).give(from, payload);
            } else if (body instanceof Repetition.Sent copy && repetition != null && repetition.isNew(copy)) {
                at(to).give(from, copy.payload());
            }
        }

        @Override
        public @Nullable Object copied(@Nullable Object body) {
            return body instanceof Parcel.Bytes payload
                    ? new Parcel.Bytes(payload.bytes().clone())
                    : body;
        }
    }

    /** The machine that runs at a node, for those who check its state; null if it is down or was stopped. */
    public @Nullable Machine machine(int node) {
        return at(node).machine();
    }

    /** Durable entries of a node's journal, oldest first; not to be changed. */
    public List<byte[]> journal(int node) {
        return at(node).journal();
    }

    /** Puts other entries in the place of the journal of a node that is down. */
    public void replaceJournal(int node, List<byte[]> entries) {
        at(node).replaceJournal(entries);
    }

    /** How often something was refused for this reason, at all nodes. */
    public long rejections(Rejection rejection) {
        return rejections[rejection.ordinal()];
    }

    /** Hands a message to the network. */
    @SuppressWarnings("ReferenceEquality") // a shared marker
    public void transmit(int from, int to, Parcel payload) {
        listener.onSent(from, to, payload);
        send(from, to, payload);
        if (eavesdropper != Eavesdropper.NOBODY) {
            // Copies, because who receives a payload may change it.
            for (Eavesdropper.Datagram other :
                    eavesdropper.hears(from, to, payload.bytes().clone())) {
                send(other.from(), other.to(), new Parcel.Bytes(other.payload().clone()));
            }
        }
    }

    private void send(int from, int to, Parcel payload) {
        if (repetition == null) {
            transmit(from, to, payload, payload);
        } else {
            repetition.send(from, to, payload);
        }
    }

    private void transmit(int from, int to, Parcel payload, Object body) {
        int sizeBytes = payload.length() + options.headerBytes();
        if (options.tracesBytes()) {
            payload.addTo(content.clear());
        } else {
            payload.addValueTo(content.clear());
        }
        network.send(from, to, messageKind, sizeBytes, content.high(), body);
    }

    void reject(int node, Rejection rejection) {
        rejections[rejection.ordinal()]++;
        listener.onRejected(kernel.now(), node, rejection);
    }

    void lose(int node, Input.Command command) {
        listener.onCommandLost(kernel.now(), node, command);
    }

    void emit(int node, String event, byte[] detail) {
        kernel.schedule(
                kernel.now(), source(node), emittedType, node, ContentHash.of(event), ContentHash.of(detail), 0, null);
        listener.onEmitted(kernel.now(), node, event, detail);
    }

    long startTimer(int node, long delayNanos, long run, Object body) {
        return network.startTimer(node, timerKind, delayNanos, run, body);
    }

    void cancelTimer(long handle) {
        network.cancelTimer(handle);
    }

    void cancelTimersOf(int node) {
        kernel.forEachPending(timerKind, (handle, time, source, target, a, b, c, body) -> {
            if (target == node) {
                cancelTimer(handle);
            }
        });
    }

    void startDurability(int node) {
        network.startTimer(node, durabilityKind, options.durabilityNanos(), 0);
    }

    boolean journalIsDurableAtOnce() {
        return options.durabilityNanos() == 0;
    }

    boolean keepsJournals() {
        return options.keepsJournals();
    }

    boolean isPeer(int node) {
        return node >= 0 && node < nodes.length;
    }

    long clockNanos(int node) {
        return options.epochNanos() + network.clockNanos(node);
    }

    /** The kernel's number for a node; 0 is the source of control events. */
    private static int source(int node) {
        return node + 1;
    }
}
