package io.omerta.sim.network;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.delay.PropagationDelays;
import io.omerta.sim.network.fault.Conditions;
import io.omerta.sim.network.fault.NodeControl;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.transport.ReliableTransport;
import io.omerta.sim.network.transport.TransportOptions;
import io.omerta.sim.network.transport.Wire;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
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
    private static final long CORRUPTED_BIT = 1L << 31;
    private static final long SIZE_MASK = CORRUPTED_BIT - 1;

    // Purposes of the streams that each message draws from.
    private static final int DELAY = 0;
    private static final int LOSS = 1;

    private final EventKernel kernel;
    private final NodePopulation population;
    private final PropagationDelays delays;
    private final Conditions conditions;
    private final Conditions.Fate fate = new Conditions.Fate();
    private final NodeStates states;
    private final Links links;

    private final boolean randomLoss;
    private final boolean lossy;
    private final NodeStreams messageStreams;
    private final NodeStreams faultStreams;
    private final TreeMap<Long, PathOverride> overrides = new TreeMap<>();

    /** Delays that still hold, by path. */
    private final TreeMap<Long, HeldDelay> heldDelays = new TreeMap<>();

    private long holdNanos;

    /** Null while messages travel as datagrams. */
    private @Nullable PacketWire packets;

    private record HeldDelay(long untilNanos, long nanos) {}

    // Arrays, because every message walks them.
    private Kind[] kinds = {};
    private NetworkObserver[] observers = {};

    /** One kind of message: who receives it, how it is counted, and the events that carry it. */
    private static final class Kind {
        private final int index;
        private final Traffic traffic;
        private final MessageHandler handler;
        private int delivery;
        private int downlink;

        private Kind(int index, String name, MessageHandler handler) {
            this.index = index;
            this.traffic = new Traffic(name);
            this.handler = handler;
        }
    }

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
        this.delays = delays;
        this.conditions = new Conditions(nodes);
        this.states = new NodeStates(kernel, conditions, nodes, options.heldLimit(), this::heldMessageDropped);
        this.links = new Links(population, options.contention(), options.queueLimitNanos());
        this.randomLoss = options.randomLoss();
        this.faultStreams = new NodeStreams(streams, nodes, "network.fault");
        options.overrides().forEach(this::override);
        this.lossy = (randomLoss && population.losesMessages())
                || overrides.values().stream().anyMatch(override -> override.lossProbability() > 0);
        this.messageStreams = lossy
                ? new NodeStreams(streams, nodes, "network.delay", "network.loss")
                : new NodeStreams(streams, nodes, "network.delay");
    }

    private void override(PathOverride override) {
        for (int node : new int[] {override.from(), override.to()}) {
            if (node < 0 || node >= nodes()) {
                throw new IllegalArgumentException("the override of the path from node " + override.from() + " to node "
                        + override.to() + " names node " + node + ", but nodes are numbered 0 to " + (nodes() - 1));
            }
        }
        if (overrides.put(pathKey(override.from(), override.to()), override) != null) {
            throw new IllegalArgumentException(
                    "the path from " + population.id(override.from()) + " to " + population.id(override.to())
                            + " is overridden twice; give its delay and its loss in one override");
        }
        conditions.trouble(override.from());
    }

    private static long pathKey(int from, int to) {
        return (long) from << 32 | to;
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
        Kind kind = new Kind(kinds.length, name, handler);
        kind.delivery = kernel.eventType(
                name,
                (to, source, payload, fromAndSize, sentAt, body) ->
                        arrive(kind, to, payload, fromAndSize, sentAt, body));
        kind.downlink = kernel.eventType(
                name + " at downlink",
                (to, source, payload, fromAndSize, sentAt, body) ->
                        enterDownlink(kind, to, payload, fromAndSize, sentAt, body));
        states.declareMessage(kind.delivery);
        kinds = Arrays.copyOf(kinds, kinds.length + 1);
        kinds[kind.index] = kind;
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
     * message or an expired timer, stops nothing.
     *
     * @return false if nothing was stopped. A timer that expired during a pause still fires when the node resumes; a {@link
     *     NodeTimer} does not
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
        if (states.observer != null) {
            states.observer.onState(Objects.checkIndex(node, nodes()), state, detail.get());
        }
    }

    /** {@link #reportState(int, String, Supplier)} without details. */
    public void reportState(int node, String state) {
        reportState(node, state, () -> "");
    }

    /** Sets the one observer of the nodes' steps; for the viewer and the fuzzer. */
    public void observeNodes(NodeObserver observer) {
        states.observer = observer;
    }

    /** What the node's own clock shows, nanoseconds. */
    public long clockNanos(int node) {
        return conditions.clear(node, node) ? kernel.now() : conditions.clockNanos(node, kernel.now());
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
        observers = Arrays.copyOf(observers, observers.length + 1);
        observers[observers.length - 1] = observer;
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
        if (kind < 0 || kind >= kinds.length) {
            throw new IllegalArgumentException(
                    kind + " is not a kind of message; pass the number that messageKind(name, handler) returned");
        }
        Kind k = kinds[kind];
        k.traffic.countSent(sizeBytes);
        if (states.observer != null) {
            states.observer.onSend(new NodeObserver.Message(k.traffic.kind(), from, to, kernel.now(), payload, body));
        }
        long now = kernel.now();
        for (NetworkObserver observer : observers) {
            observer.onSent(now, kind, from, to, sizeBytes);
        }
        long readyAt = now + processingNanos;
        if (packets != null) {
            return packets.send(from, to, kind, sizeBytes, payload, body, readyAt);
        }
        if (!conditions.clear(from, to)) {
            return sendInTrouble(k, from, to, sizeBytes, payload, body, readyAt);
        }
        long propagationNanos = drawPropagation(from, to, messageStreams.of(from, DELAY));
        boolean lost = lossy && messageStreams.of(from, LOSS).nextBernoulli(accessLoss(from, to));
        long start = links.takeUplink(from, readyAt, sizeBytes);
        if (start == Links.FULL) {
            return drop(k, to, from, payload, sizeBytes, DropReason.QUEUE_FULL);
        }
        if (lost) {
            return drop(k, to, from, payload, sizeBytes, DropReason.LOSS);
        }
        launch(k, from, to, sizeBytes, payload, body, start, propagationNanos);
        return true;
    }

    private long drawPropagation(int from, int to, RandomStream stream) {
        long drawn = delays.sampleNanos(population.regionOf(from), population.regionOf(to), stream)
                + population.addedDelayNanos(from)
                + population.addedDelayNanos(to);
        return holdNanos == 0 ? drawn : held(from, to, drawn);
    }

    private long held(int from, int to, long drawnNanos) {
        HeldDelay held = heldDelays.get(pathKey(from, to));
        if (held == null || held.untilNanos() < kernel.now()) {
            held = new HeldDelay(kernel.now() + holdNanos, drawnNanos);
            heldDelays.put(pathKey(from, to), held);
        }
        return held.nanos();
    }

    /**
     * Lets messages that follow each other on a path take equally long. The delay laws are those of whole messages; whoever
     * sends the datagrams of one by themselves would else wait for the slowest of several draws.
     *
     * @param nanos time for which a path keeps its delay; 0, as at first, lets each message have its own
     */
    public void holdDelays(long nanos) {
        holdNanos = nanos;
    }

    private boolean sendInTrouble(
            Kind k, int from, int to, int sizeBytes, long payload, @Nullable Object body, long readyAt) {
        if (!states.isUp(from)) {
            return drop(k, to, from, payload, sizeBytes, DropReason.SENDER_DOWN);
        }
        PathOverride override = overrides.get(pathKey(from, to));
        long propagationNanos = propagation(override, from, to, messageStreams.of(from, DELAY));
        boolean lost = lossy && messageStreams.of(from, LOSS).nextBernoulli(lossProbability(override, from, to));
        conditions.decide(from, to, faultStreams.of(from, 0), fate);
        long start = links.takeUplink(from, readyAt + conditions.processingDelayNanos(from), sizeBytes);
        if (start == Links.FULL) {
            return drop(k, to, from, payload, sizeBytes, DropReason.QUEUE_FULL);
        }
        if (fate.partitioned()) {
            return drop(k, to, from, payload, sizeBytes, DropReason.PARTITION);
        }
        if (lost || fate.lost()) {
            return drop(k, to, from, payload, sizeBytes, DropReason.LOSS);
        }
        long size = sizeBytes | (fate.corrupted() ? CORRUPTED_BIT : 0);
        launch(k, from, to, size, payload, body, start, propagationNanos + fate.extraDelayNanos());
        if (fate.duplicated()) {
            // Copied beyond the uplink, so it leaves with the original.
            long copyNanos = propagation(override, from, to, faultStreams.of(from, 0)) + fate.copyExtraDelayNanos();
            k.traffic.countDuplicate();
            launch(k, from, to, size, payload, k.handler.copied(body), start, copyNanos);
        }
        return true;
    }

    private long propagation(@Nullable PathOverride override, int from, int to, RandomStream stream) {
        long drawn = drawPropagation(from, to, stream);
        return override != null && override.delayNanos() >= 0 ? override.delayNanos() : drawn;
    }

    private double lossProbability(@Nullable PathOverride override, int from, int to) {
        return override != null && !Double.isNaN(override.lossProbability())
                ? override.lossProbability()
                : accessLoss(from, to);
    }

    private double accessLoss(int from, int to) {
        return randomLoss ? population.pathLoss(from, to) : 0;
    }

    private void launch(
            Kind k,
            int from,
            int to,
            long flaggedSize,
            long payload,
            @Nullable Object body,
            long start,
            long propagationNanos) {
        int sizeBytes = (int) (flaggedSize & SIZE_MASK);
        int type;
        long at = start + propagationNanos + links.cross(from, to, sizeBytes, kernel.now(), start);
        if (links.areShared()) {
            type = k.downlink;
            at += links.downlinkLagNanos(from, to, sizeBytes);
        } else {
            type = k.delivery;
            at += links.transmissionNanos(from, to, sizeBytes);
        }
        kernel.schedule(at, source(from), type, to, payload, (long) from << 32 | flaggedSize, kernel.now(), body);
    }

    private void enterDownlink(Kind k, int to, long payload, long fromAndSize, long sentAt, @Nullable Object body) {
        int sizeBytes = (int) (fromAndSize & SIZE_MASK);
        long end = links.takeDownlink(to, kernel.now(), sizeBytes);
        if (end == Links.FULL) {
            drop(k, to, (int) (fromAndSize >>> 32), payload, sizeBytes, DropReason.QUEUE_FULL);
            return;
        }
        kernel.schedule(end, source(to), k.delivery, to, payload, fromAndSize, sentAt, body);
    }

    private void arrive(Kind k, int to, long payload, long fromAndSize, long sentAt, @Nullable Object body) {
        int from = (int) (fromAndSize >>> 32);
        int sizeBytes = (int) (fromAndSize & SIZE_MASK);
        if (!conditions.clear(to, to)) {
            if (!states.isUp(to)) {
                drop(k, to, from, payload, sizeBytes, DropReason.RECEIVER_DOWN);
                return;
            }
            if (states.holdsMessages(to)) {
                if (!states.hold(k.delivery, to, payload, fromAndSize, sentAt, body)) {
                    drop(k, to, from, payload, sizeBytes, DropReason.QUEUE_FULL);
                }
                return;
            }
        }
        if ((fromAndSize & CORRUPTED_BIT) != 0) {
            drop(k, to, from, payload, sizeBytes, DropReason.CORRUPTED);
            return;
        }
        k.traffic.countDelivered(sizeBytes);
        long now = kernel.now();
        for (NetworkObserver observer : observers) {
            observer.onDelivered(now, k.index, from, to, sizeBytes, now - sentAt);
        }
        if (states.observer != null) {
            states.observer.onReceive(new NodeObserver.Message(k.traffic.kind(), from, to, sentAt, payload, body));
        }
        k.handler.onMessage(to, from, payload, sizeBytes, body);
    }

    private boolean drop(Kind k, int to, int from, long payload, int sizeBytes, DropReason reason) {
        k.traffic.countDropped(reason);
        long now = kernel.now();
        for (NetworkObserver observer : observers) {
            observer.onDropped(now, k.index, from, to, sizeBytes, reason);
        }
        k.handler.onDropped(to, from, payload, reason);
        return false;
    }

    private void heldMessageDropped(int deliveryType, int to, long payload, long fromAndSize) {
        for (Kind kind : kinds) {
            if (kind.delivery == deliveryType) {
                int from = (int) (fromAndSize >>> 32);
                drop(kind, to, from, payload, (int) (fromAndSize & SIZE_MASK), DropReason.RECEIVER_DOWN);
            }
        }
    }

    /** The kernel's number for a node; 0 is the source of control events. */
    private static int source(int node) {
        return node + 1;
    }

    /** The queueing that was left out because links are not shared. */
    public SkippedQueueing skippedQueueing() {
        return links.skippedQueueing();
    }

    /** Counts of each kind of message, in the order of declaration. */
    public List<Traffic> traffic() {
        return Arrays.stream(kinds).map(kind -> kind.traffic).toList();
    }

    /** The balance of all messages now. Counts what is in flight one by one: for the end of a run, not for every event. */
    public Accounting accounting() {
        long sent = 0;
        long duplicated = 0;
        long delivered = 0;
        long dropped = 0;
        long inFlight = states.heldMessages();
        for (Kind kind : kinds) {
            sent += kind.traffic.sent();
            duplicated += kind.traffic.duplicated();
            delivered += kind.traffic.delivered();
            dropped += kind.traffic.dropped();
            inFlight += travelling(kind.index);
        }
        return new Accounting(sent, duplicated, delivered, dropped, inFlight);
    }

    /** Messages of a kind that have not reached their node yet. Looks at every pending event: not for frequent use. */
    public long travelling(int kind) {
        long[] count = {packets == null ? 0 : packets.transport().undelivered(kind)};
        for (int type : new int[] {kinds[kind].delivery, kinds[kind].downlink}) {
            kernel.forEachPending(type, (handle, time, source, target, a, b, c, body) -> count[0]++);
        }
        return count[0];
    }

    /** What faults do to nodes, for a {@link io.omerta.sim.network.fault.FaultInjector}. */
    public NodeControl control() {
        return new FaultControl(kernel, conditions, states, links, this::dropInFlight);
    }

    private void dropInFlight(NodeControl.PathTest test, DropReason reason) {
        if (packets != null) {
            packets.dropInFlight(test);
            return;
        }
        record Doomed(Kind kind, long handle, int to, long payload, long fromAndSize) {}
        List<Doomed> doomed = new ArrayList<>();
        for (Kind kind : kinds) {
            for (int type : new int[] {kind.downlink, kind.delivery}) {
                kernel.forEachPending(type, (handle, time, source, to, payload, fromAndSize, sentAt, body) -> {
                    if (test.covers((int) (fromAndSize >>> 32), to)) {
                        doomed.add(new Doomed(kind, handle, to, payload, fromAndSize));
                    }
                });
            }
        }
        // Dropped after the visit, because a handler that is told may send again: that message is not doomed.
        for (Doomed message : doomed) {
            kernel.cancel(message.handle());
            int from = (int) (message.fromAndSize() >>> 32);
            int sizeBytes = (int) (message.fromAndSize() & SIZE_MASK);
            drop(message.kind(), message.to(), from, message.payload(), sizeBytes, reason);
        }
    }

    /** Carries all messages over reliable, ordered connections. Call it before the first message. The first call decides, so a scenario's settings take precedence over a model's. */
    public void useReliableTransport(TransportOptions options) {
        if (packets == null) {
            packets = new PacketWire(this, links, options, new PacketEnds());
        }
    }

    /** The reliable transport; null if messages travel as datagrams. */
    public @Nullable ReliableTransport transport() {
        return packets == null ? null : packets.transport();
    }

    private final class PacketEnds implements PacketWire.Ends {
        @Override
        public long drawDelayNanos(int from, int to) {
            return propagation(overrides.get(pathKey(from, to)), from, to, messageStreams.of(from, DELAY));
        }

        @Override
        public boolean drawLoss(int from, int to) {
            return lossy
                    && messageStreams
                            .of(from, LOSS)
                            .nextBernoulli(lossProbability(overrides.get(pathKey(from, to)), from, to));
        }

        @Override
        public RandomStream faultStream(int node) {
            return faultStreams.of(node, 0);
        }

        @Override
        public int deliveryType(int kind) {
            return kinds[kind].delivery;
        }

        @Override
        public void dropped(Wire.Message message, DropReason reason) {
            drop(kinds[message.kind()], message.to(), message.from(), message.payload(), message.sizeBytes(), reason);
        }
    }
}
