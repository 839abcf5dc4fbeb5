package io.omerta.scenarios.run.view;

import io.omerta.reports.view.Conflict;
import io.omerta.scenarios.run.view.Flights.Flight;
import io.omerta.sim.network.DropReason;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NetworkObserver;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.network.NodeObserver;
import io.omerta.sim.network.NodeObserver.Note;
import io.omerta.sim.network.fault.ChosenFault;
import io.omerta.sim.network.observe.NodeSteps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Watches a replication whose conflicting operations are known, and collects what explains them: the messages that each call led to
 * until its result, those that the result came by, the messages that were struck by a fault, and crashes with what they lost.
 *
 * <p>A cause is followed through messages and flushes, but not through other timers.
 */
final class ConflictTrace implements NetworkObserver, NodeLifecycle {
    /** The steps and messages of one operation that are followed at most. */
    private static final int FOLLOWED_MAX = 1_000;

    /** Of crashes, pauses and their ends, the last ones are kept. */
    private static final int OUTAGES_MAX = 12;

    /**
     * Struck messages that serve no conflicting operation. In a minimised run they are few, and each is needed. Among more, most are not,
     * and none is shown.
     */
    private static final int STRUCK_MAX = 6;

    /** Of the writes that one crash has lost or torn. */
    private static final int LOST_MAX = 6;

    /** Who asked for a flush. */
    private record Origin(@Nullable Flight flight, int operation) {}

    private final Network network;
    private final List<Conflict.Operation> operations;
    private final long endNanos;
    private final NodeSteps steps;
    private final Strikes strikes;
    private final Flights flights = new Flights();

    /** {@link NodeSteps} passes a step on when the next begins, so what befalls its messages until then has to wait. */
    private final List<Runnable> afterStep = new ArrayList<>();

    private final Map<Integer, Deque<Origin>> flushes = new HashMap<>();
    private final List<List<Flight>> followed = new ArrayList<>();
    private final Set<Flight> answering = new LinkedHashSet<>();
    private final List<Flight> struck = new ArrayList<>();
    private final List<NodeSteps.Step> calls = new ArrayList<>();
    private final Deque<Conflict.Event> outages = new ArrayDeque<>();
    private final Delays delays = new Delays();
    private int struckCount;
    private int omitted;

    /** @param endNanos when the conflict is complete */
    ConflictTrace(Network network, List<Conflict.Operation> operations, long endNanos) {
        this.network = network;
        this.operations = operations;
        this.endNanos = endNanos;
        operations.forEach(any -> followed.add(new ArrayList<>()));
        this.steps = NodeSteps.observe(network, this::stepped);
        this.strikes = new Strikes(network, strike -> afterStep.add(() -> struck(strike)));
    }

    /** Before the run. */
    void watch() {
        network.conditions().triggers().observe(strikes);
        network.addObserver(this);
        network.addLifecycle(this);
    }

    private void stepped(NodeSteps.Step step) {
        if (step.cause().equals(NodeSteps.CRASH)) {
            afterStep.add(() -> crashed(step));
        } else {
            follow(step);
        }
        catchUp();
    }

    private void catchUp() {
        afterStep.forEach(Runnable::run);
        afterStep.clear();
    }

    private void follow(NodeSteps.Step step) {
        Origin origin = origin(step);
        if (step.nanos() > endNanos) {
            return;
        }
        Flight cause = origin.flight();
        if (cause != null) {
            cause.steps.add(step);
        }
        int operation = origin.operation();
        for (int i = 0; i < operations.size(); i++) {
            Conflict.Operation each = operations.get(i);
            if (each.client() == step.node() && each.endedNanos() == step.nanos()) {
                answer(cause, i);
            }
            if (each.client() == step.node() && each.calledNanos() == step.nanos()) {
                operation = i;
                calls.add(step);
            }
        }
        for (NodeObserver.Message message : step.sent()) {
            boolean isFollowed =
                    operation != Conflict.NONE && followed.get(operation).size() < FOLLOWED_MAX;
            Flight flight = new Flight(message, cause, isFollowed ? operation : Conflict.NONE);
            flights.add(flight);
            if (isFollowed) {
                followed.get(operation).add(flight);
            }
        }
        for (Note note : step.notes()) {
            if (note.kind() == Note.Kind.FLUSH) {
                flushes.computeIfAbsent(step.node(), any -> new ArrayDeque<>()).add(new Origin(cause, operation));
            }
        }
    }

    private Origin origin(NodeSteps.Step step) {
        NodeObserver.Message received = step.received();
        if (received != null) {
            delays.add(received, step.nanos());
            Flight flight = flights.arrive(received, step.nanos());
            return new Origin(flight, flight == null ? Conflict.NONE : flight.operation);
        }
        Deque<Origin> asked = flushes.get(step.node());
        boolean isFlush = step.notes().stream().anyMatch(note -> note.kind() == Note.Kind.FLUSHED);
        return isFlush && asked != null && !asked.isEmpty() ? asked.remove() : new Origin(null, Conflict.NONE);
    }

    /** Goes back from a result. This finds the replies that a timer or another operation has set off. */
    private void answer(@Nullable Flight last, int operation) {
        long calledNanos = operations.get(operation).calledNanos();
        for (Flight flight = last; flight != null && flight.endNanos >= calledNanos; flight = flight.cause) {
            flight.operation = flight.operation == Conflict.NONE ? operation : flight.operation;
            answering.add(flight);
        }
    }

    private void struck(Strikes.Strike strike) {
        Strikes.Sending message = strike.message();
        Flight flight = message == null ? null : flights.find(message);
        if (flight == null) {
            return;
        }
        flight.why = flight.why.isEmpty() ? strike.effect() : flight.why + ", " + strike.effect();
        flight.fate =
                strike.fault() instanceof ChosenFault.DuplicateMessage ? Conflict.Fate.REPEATED : Conflict.Fate.LATE;
        if (strike.fault() instanceof ChosenFault.DropMessage) {
            flight.fate = Conflict.Fate.DROPPED;
        }
        if (flight.operation == Conflict.NONE && strike.nanos() <= endNanos && ++struckCount <= STRUCK_MAX) {
            struck.add(flight);
        }
    }

    @Override
    public void onDropped(long timeNanos, int kind, int from, int to, int sizeBytes, DropReason reason) {
        String name = network.traffic().get(kind).kind();
        Strikes.Sending arriving = strikes.arriving();
        long sentNanos = arriving != null
                        && arriving.from() == from
                        && arriving.to() == to
                        && arriving.kind().equals(name)
                ? arriving.sentNanos()
                : Conflict.NONE;
        afterStep.add(() -> {
            Flight flight = flights.drop(from, to, name, sentNanos, timeNanos);
            if (flight != null && flight.fate != Conflict.Fate.DROPPED) {
                flight.fate = Conflict.Fate.DROPPED;
                flight.why = (flight.why.isEmpty() ? "" : flight.why + ", then ") + "dropped: " + reason.label();
            }
        });
    }

    @Override
    public void onDelivered(long timeNanos, int kind, int from, int to, int sizeBytes, long delayNanos) {}

    @Override
    public void onCrash(int node, boolean durableStateLost) {
        afterStep.add(() -> flushes.remove(node));
        outage(node, Conflict.Kind.DOWN, durableStateLost ? "crashes and loses its disk" : "crashes");
    }

    @Override
    public void onRestart(int node) {
        outage(node, Conflict.Kind.UP, "restarts");
    }

    @Override
    public void onPause(int node) {
        outage(node, Conflict.Kind.DOWN, "pauses");
    }

    @Override
    public void onResume(int node) {
        outage(node, Conflict.Kind.UP, "resumes");
    }

    private void outage(int node, Conflict.Kind kind, String text) {
        if (network.kernel().now() <= endNanos) {
            outages.add(new Conflict.Event(network.kernel().now(), node, kind, text));
        }
        if (outages.size() > OUTAGES_MAX) {
            outages.remove();
            omitted++;
        }
    }

    /** Adds to a crash what it did to the disk. */
    private void crashed(NodeSteps.Step step) {
        List<String> harmed = step.notes().stream()
                .filter(note -> note.kind() == Note.Kind.LOST || note.kind() == Note.Kind.TORN)
                .map(note -> "; " + note)
                .distinct()
                .toList();
        String lost = harmed.stream().limit(LOST_MAX).collect(Collectors.joining())
                + (harmed.size() > LOST_MAX ? "; and " + (harmed.size() - LOST_MAX) + " more" : "");
        List<Conflict.Event> all = List.copyOf(outages);
        outages.clear();
        for (Conflict.Event event : all) {
            boolean isIt =
                    event.node() == step.node() && event.nanos() == step.nanos() && event.kind() == Conflict.Kind.DOWN;
            outages.add(
                    isIt ? new Conflict.Event(event.nanos(), event.node(), event.kind(), event.text() + lost) : event);
        }
    }

    /** After the run. */
    Conflict conflict(String statement, String reason, int historyLength, int omittedOperations) {
        steps.flush();
        catchUp();
        followed.forEach(all -> all.forEach(delays::markIfLate));
        NeededMessages needed = new NeededMessages(operations, endNanos);
        answering.forEach(needed::add);
        if (struckCount <= STRUCK_MAX) {
            struck.forEach(needed::add);
        } else {
            omitted += struckCount;
        }
        followed.forEach(needed::addOfOneOperation);
        List<Conflict.Event> events = new ArrayList<>(needed.events(calls));
        events.addAll(outages); // a crash that is aimed at a step has its time, and follows it
        events.sort(Comparator.comparingLong(Conflict.Event::nanos));
        return new Conflict(
                statement,
                reason,
                historyLength,
                operations,
                needed.messages(),
                events,
                endNanos,
                omitted + omittedOperations + needed.omitted());
    }
}
