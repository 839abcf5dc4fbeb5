package io.omerta.sim.network;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.delay.PropagationDelays;
import io.omerta.sim.network.fault.ChosenFault.Step;
import io.omerta.sim.network.fault.Conditions;
import io.omerta.sim.network.fault.NodeControl;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.transport.ReliableTransport;
import io.omerta.sim.network.transport.TransportOptions;
import io.omerta.sim.random.RandomStreams;
import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Nodes that send each other messages.
 *
 * <p>A message takes: the sender's processing time, if any; its turn on the sender's uplink; propagation, drawn from the
 * law of the two regions, plus both access delays; its turn on the receiver's downlink. It is transmitted cut-through:
 * alone, it takes propagation plus size over the slower of the two rates, under either {@link Contention} model.
 *
 * <p>Every draw comes from a stream of the sending node, so one node's messages never change another's luck. Each message
 * takes the same draws for delay and loss whatever becomes of it, so a fault does not change the luck of later messages.
 */
@API(status = API.Status.STABLE)
public final class Network {
    private final EventKernel kernel;
    private final NodePopulation population;
    private final Conditions conditions;
    private final NodeStates states;
    private final PathDraws draws;
    private final Endpoints endpoints;
    private final Carrier carrier;
    private final LateMessages late;
    private final Lookahead lookahead;
    private final RandomStreams streams;
    private final MonotonicClocks monotonic;
    private long clockNanosMin = Long.MIN_VALUE;

    /** Null unless the model wants to hear of them. */
    private @Nullable Disconnections disconnections;

    /** Null while messages travel as datagrams. */
    private @Nullable PacketWire packets;

    /**
     * @throws IllegalArgumentException if an override names a node that does not exist, or a path that another one names
     */
    public Network(
            EventKernel kernel,
            NodePopulation population,
            PropagationDelays delays,
            NetworkOptions options,
            RandomStreams streams) {
        int nodes = population.nodes();
        this.kernel = kernel;
        this.population = population;
        this.conditions = new Conditions(nodes);
        this.states = new NodeStates(kernel, conditions, nodes, options.heldLimit());
        this.streams = streams;
        this.monotonic = new MonotonicClocks(kernel, conditions, nodes);
        states.addLifecycle(monotonic);
        Links links = new Links(population);
        this.draws = new PathDraws(kernel, population, delays, conditions, options, streams);
        this.endpoints = new Endpoints(kernel, conditions, states, options.heldLimit());
        this.late = new LateMessages(kernel, conditions.triggers(), endpoints);
        states.addLifecycle(late);
        this.lookahead = new Lookahead(kernel, conditions, states, endpoints, draws::leastDelayNanos);
        this.carrier = options.contention() == Contention.NONE
                ? new UnsharedCarrier(kernel, conditions, states, links, draws, endpoints)
                : new QueuedCarrier(kernel, conditions, states, links, options.queueLimitNanos(), draws, endpoints);
    }

    /** Who is where. */
    public NodePopulation population() {
        return population;
    }

    public int nodes() {
        return population.nodes();
    }

    public EventKernel kernel() {
        return kernel;
    }

    /** What is wrong right now, for a {@link io.omerta.sim.network.fault.FaultInjector}. */
    public Conditions conditions() {
        return conditions;
    }

    /**
     * Declares a kind of message.
     *
     * @param name name for traces and reports
     * @return the number to send it with; numbers count up from 0
     */
    public int messageKind(String name, MessageHandler handler) {
        MessageKind kind = endpoints.declare(name, handler);
        kind.delivery = kernel.eventType(name, carrier.atReceiver((to, source, payload, envelope, sentAt, body) -> {
            // What comes as a control event has arrived before, and was held back.
            if (conditions.triggers().isIdle()
                    || source == EventKernel.CONTROL
                    || !late.intercepts(kind, to, payload, envelope, sentAt, body, packets != null)) {
                endpoints.arrive(kind, to, payload, envelope, sentAt, body);
            }
        }));
        kind.downlink = kernel.eventType(name + " at downlink", carrier.atDownlink(kind));
        states.declareMessage(
                kind.delivery,
                (to, payload, envelope) -> endpoints.drop(kind, to, payload, envelope, DropReason.RECEIVER_DOWN));
        return kind.index;
    }

    /**
     * Declares a kind of timer.
     *
     * @param name name for traces
     * @return the number to start it with
     */
    public int timerKind(String name, TimerHandler handler) {
        return timerKindWithBody(name, (node, payload, body) -> handler.onTimer(node, payload));
    }

    /** The same for timers that are started with an object. */
    public int timerKindWithBody(String name, TimerHandler.WithBody handler) {
        return states.timerKind(name, handler, null);
    }

    /**
     * Declares a kind of timer that stands for a chance, which a paused node misses.
     *
     * @param missed is called in place of the handler when a node wakes whose timer has run out meanwhile
     */
    public int timerKind(String name, TimerHandler handler, TimerHandler missed) {
        return states.timerKind(name, (node, payload, body) -> handler.onTimer(node, payload), missed);
    }

    /**
     * Starts a timer of a node. It is gone if the node crashes, and waits if the node is paused. One that would run out after
     * {@link EventKernel#MAX_TIME_NANOS} is due then, which no run of a scenario reaches.
     *
     * @param delayNanos time by the node's own clock at its rate of this moment, at least 0
     * @return a handle for {@link #cancelTimer}
     * @throws io.omerta.sim.kernel.BeyondLimit if timers start more than 100,000 of no length at one node and instant
     */
    public long startTimer(int node, int timerKind, long delayNanos, long payload) {
        return startTimer(node, timerKind, delayNanos, payload, null);
    }

    /** The same with an object for the handler, which is not part of the trace. */
    public long startTimer(int node, int timerKind, long delayNanos, long payload, @Nullable Object body) {
        return states.startTimer(node, timerKind, delayNanos, payload, body);
    }

    /**
     * Stops the timer for which {@link #startTimer} returned this handle. Any other number, such as 0 or the handle of a fault, a
     * message or a timer that has fired, stops nothing. A timer that waits for its paused or busy node is stopped too.
     *
     * @return false if nothing was stopped
     */
    public boolean cancelTimer(long handle) {
        return states.cancelTimer(handle);
    }

    /**
     * Declares a timer that each node has once, such as an election timeout. It needs no handles.
     *
     * @param name for traces and sequence diagrams
     * @param onExpiry receives the node
     */
    public NodeTimer timer(String name, IntConsumer onExpiry) {
        return new NodeTimer(states, nodes(), name, onExpiry);
    }

    /**
     * Reports a node's protocol state: {@code omerta view} shows it and {@code omerta hunt} aims faults at its changes. It does not
     * affect the run or its trace.
     *
     * @param state one of a few names, such as "leader"
     * @param detail the variables worth showing, such as "term 3"; evaluated at once, and only if the run is observed
     */
    public void reportState(int node, String state, Supplier<String> detail) {
        conditions.triggers().onStep(node, Step.STATE, state);
        if (states.observer != null) {
            states.observer.onState(Objects.checkIndex(node, nodes()), state, detail.get());
        }
    }

    /** {@link #reportState(int, String, Supplier)} without details. */
    public void reportState(int node, String state) {
        reportState(node, state, () -> "");
    }

    /** Adds a line to the node's present step in {@code omerta view}. It is evaluated at once, and only if the run is observed. */
    public void log(int node, Supplier<String> line) {
        note(node, NodeObserver.Note.Kind.PRINT, line);
    }

    /** {@link #log} for any kind of note. */
    @API(status = API.Status.INTERNAL)
    public void note(int node, NodeObserver.Note.Kind kind, Supplier<String> text) {
        if (states.observer != null) {
            states.observer.onNote(Objects.checkIndex(node, nodes()), new NodeObserver.Note(kind, text.get()));
        }
    }

    /** The nodes' disks. Asking for them or observing them does not change the trace. */
    public Disks disks() {
        if (states.disks == null) {
            states.disks = new Disks(kernel, conditions, states, nodes(), streams);
        }
        return states.disks;
    }

    /** Sets the one observer of the nodes' steps; for the viewer and the fuzzer. */
    public void observeNodes(NodeObserver observer) {
        states.observer = observer;
    }

    /** What the node's wall clock shows, nanoseconds. It may jump, also to below 0. True time is {@code kernel().now()}. */
    public long clockNanos(int node) {
        return conditions.clear(node, node)
                ? kernel.now()
                : Math.max(clockNanosMin, conditions.clockNanos(node, kernel.now()));
    }

    /** Nanoseconds since the node's last start, by a clock that drifts with its wall clock but never jumps. */
    public long monotonicNanos(int node) {
        return monotonic.nanos(node);
    }

    /** Wall clocks that are set back further wait at this time, for protocol machines, whose timestamps have no sign. */
    @API(status = API.Status.INTERNAL)
    public void stopClocksAt(long nanos) {
        clockNanosMin = nanos;
    }

    /** Whether the node runs, paused or not. */
    public boolean isUp(int node) {
        return states.isUp(node);
    }

    /** Whether the node is up and not paused: only then does it do anything of its own accord. */
    public boolean isAwake(int node) {
        return states.isAwake(node);
    }

    /** Whether a message can get from one node to the other now, if it is sent often enough. */
    public boolean getsThrough(int from, int to) {
        return states.isUp(to) && !states.holdsMessages(to) && !conditions.stopsAll(from, to);
    }

    public void addObserver(NetworkObserver observer) {
        endpoints.addObserver(observer);
    }

    public void addLifecycle(NodeLifecycle lifecycle) {
        states.addLifecycle(lifecycle);
    }

    /** {@link #send(int, int, int, int, long, Object, long)} without processing time. */
    public boolean send(int from, int to, int kind, int sizeBytes, long payload, @Nullable Object body) {
        return send(from, to, kind, sizeBytes, payload, body, 0);
    }

    /**
     * Hands a message to the network.
     *
     * @param kind from {@link #messageKind}
     * @param sizeBytes size on the wire, at least 0
     * @param payload a word for the receiver; part of the trace
     * @param body an object for the receiver, shared, so immutable; not part of the trace
     * @param processingNanos time the sender takes before the message reaches its uplink, at least 0
     * @return false if the message was dropped at once
     */
    public boolean send(
            int from, int to, int kind, int sizeBytes, long payload, @Nullable Object body, long processingNanos) {
        if (sizeBytes < 0 || processingNanos < 0) {
            throw new IllegalArgumentException(
                    "a message cannot have " + sizeBytes + " bytes and " + processingNanos + " ns of processing");
        }
        MessageKind k = endpoints.kind(kind);
        long now = kernel.now();
        endpoints.sent(k, from, to, sizeBytes, payload, body);
        Processors processors = states.processors;
        if (processors == null || processors.remainingNanos(from) == 0) {
            return transmit(k, from, to, sizeBytes, payload, body, now, now + processingNanos);
        }
        Objects.checkIndex(to, nodes());
        processors.addOutput(
                from,
                new Processors.Task(
                        kind,
                        () -> transmit(k, from, to, sizeBytes, payload, body, now, kernel.now() + processingNanos),
                        () -> endpoints.drop(
                                k, to, payload, Envelope.of(from, sizeBytes, false), DropReason.SENDER_DOWN)));
        return true;
    }

    private boolean transmit(
            MessageKind kind,
            int from,
            int to,
            int sizeBytes,
            long payload,
            @Nullable Object body,
            long sentAt,
            long readyAt) {
        return packets == null
                ? carrier.send(kind, from, to, sizeBytes, payload, body, sentAt, readyAt)
                : packets.send(kind.index, from, to, sizeBytes, payload, body, sentAt, readyAt);
    }

    /**
     * Occupies a node's one processor, after any work that it already has. Messages that the node sends after this call leave when
     * the work is done, and timers that it starts run from then. Messages and timers that become due meanwhile wait in order. A
     * pause suspends the work; a crash discards it with all that waits for it.
     *
     * @param nanos true time, at least 0
     */
    public void busy(int node, long nanos) {
        if (nanos < 0) {
            throw new IllegalArgumentException("a node cannot be busy for " + nanos + " ns");
        }
        states.busy(node, nanos);
    }

    /** Runs an action when the node's present work is done, or never if it crashes first. */
    @API(status = API.Status.INTERNAL)
    public void afterWork(int node, Runnable action) {
        states.afterWork(Objects.checkIndex(node, nodes()), action);
    }

    /** The node whose handler runs, or which crashes or restarts; negative in other events. */
    @API(status = API.Status.INTERNAL)
    public int actingNode() {
        return states.acting;
    }

    /** Runs a node's code outside its handlers, as at its first start. */
    @API(status = API.Status.INTERNAL)
    public void actAs(int node, Runnable action) {
        states.actAs(node, action);
    }

    /**
     * From a node's handler of a message or timer, before it acts: shows the {@linkplain Lookahead steps that follow}. The reliable
     * transport has none that are certain.
     */
    @API(status = API.Status.INTERNAL)
    public void preview(int node, Lookahead.Visitor visitor) {
        if (packets == null) {
            lookahead.preview(node, visitor);
        }
    }

    /** How much of the work given to {@link #busy} a node has left; 0 if it is idle. */
    public long busyNanos(int node) {
        return states.busyNanos(node);
    }

    /**
     * Lets messages that follow each other on a path take equally long. The delay laws are those of whole messages; whoever
     * sends the datagrams of one by themselves would else wait for the slowest of several draws.
     *
     * @param nanos time for which a path keeps its delay; 0, as at first, lets each message have its own
     */
    public void holdDelays(long nanos) {
        draws.holdDelays(nanos);
    }

    /** The longest time that a datagram or packet had to wait for one link, at its full rate; 0 without contention. */
    @API(status = API.Status.INTERNAL)
    public long longestLinkWaitNanos() {
        return carrier.longestWaitNanos();
    }

    /** Counts of each kind of message, in the order of declaration. */
    public List<Traffic> traffic() {
        return endpoints.kinds().stream().map(kind -> kind.traffic).toList();
    }

    /** The balance of all messages now. Counts what is in flight one by one: for the end of a run, not for every event. */
    public Accounting accounting() {
        long sent = 0;
        long duplicated = 0;
        long delivered = 0;
        long dropped = 0;
        long inFlight = states.heldMessages();
        for (MessageKind kind : endpoints.kinds()) {
            sent += kind.traffic.sent();
            duplicated += kind.traffic.duplicated();
            delivered += kind.traffic.delivered();
            dropped += kind.traffic.dropped();
            inFlight += travelling(kind.index);
        }
        return new Accounting(sent, duplicated, delivered, dropped, inFlight);
    }

    /** Messages of a kind that are on their way or wait for a processor. Looks at every pending event: not for frequent use. */
    public long travelling(int kind) {
        MessageKind k = endpoints.kind(kind);
        return endpoints.pending(k)
                + (packets == null ? carrier.queued(k) : packets.transport().undelivered(kind));
    }

    /** Promises that the model never uses {@link #control}, and that all faults are scheduled before its first message. That makes queues faster. */
    @API(status = API.Status.INTERNAL)
    public void promiseNoOwnFaults() {
        carrier.promiseNoOwnFaults();
    }

    /** What faults do to nodes, for a {@link io.omerta.sim.network.fault.FaultInjector}. */
    public NodeControl control() {
        return new FaultControl(conditions, states, carrier, () -> packets);
    }

    /** Carries all messages over reliable, ordered connections. Call it before the first message. The first call decides, so a scenario's settings take precedence over a model's. */
    public void useReliableTransport(TransportOptions options) {
        if (packets == null) {
            packets = new PacketWire(kernel, conditions, states, carrier, endpoints, options, () -> disconnections);
        }
    }

    /** Sets the one handler for broken and refused connections. Datagrams have none, so without the reliable transport it is never called. */
    public void onDisconnect(DisconnectHandler handler) {
        if (disconnections != null) {
            throw new IllegalStateException("the network has a handler for broken connections already");
        }
        disconnections = new Disconnections(states, handler);
    }

    /** The reliable transport; null if messages travel as datagrams. */
    public @Nullable ReliableTransport transport() {
        return packets == null ? null : packets.transport();
    }
}
