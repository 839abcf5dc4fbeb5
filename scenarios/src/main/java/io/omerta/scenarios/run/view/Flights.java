package io.omerta.scenarios.run.view;

import io.omerta.reports.view.Conflict;
import io.omerta.scenarios.run.view.Strikes.Sending;
import io.omerta.sim.network.NodeObserver.Message;
import io.omerta.sim.network.observe.NodeSteps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Follows each message of a run from the step that sent it to its end. It holds only those that are on their way. */
final class Flights {
    /** One message. */
    static final class Flight {
        final Message message;

        /** The message whose arrival led to it, or null if a timer did or the chain was cut. */
        final @Nullable Flight cause;

        /** How many causes it holds on to. */
        final int depth;

        /** The conflicting operation whose call led to it. */
        int operation;

        long endNanos = Conflict.NONE;
        Conflict.Fate fate = Conflict.Fate.ARRIVED;
        String why = "";

        /** What its receiver did, and what that node did once the flush that it asked for was done. */
        final List<NodeSteps.Step> steps = new ArrayList<>(1);

        Flight(Message message, @Nullable Flight cause, int operation) {
            this.message = message;
            this.cause = cause != null && cause.depth < DEPTH_MAX ? cause : null;
            this.depth = this.cause == null ? 0 : this.cause.depth + 1;
            this.operation = operation;
        }
    }

    /** Else a token that circles would keep the whole run in memory. */
    private static final int DEPTH_MAX = 64;

    private record Route(int from, int to, String kind) {}

    private final Map<Route, Deque<Flight>> underWay = new HashMap<>();

    void add(Flight flight) {
        Message message = flight.message;
        underWay.computeIfAbsent(new Route(message.from(), message.to(), message.kind()), any -> new ArrayDeque<>())
                .add(flight);
    }

    /** The first that is on its way and fits; null for a copy of one that has arrived. */
    @Nullable
    Flight find(Sending sending) {
        return find(sending, flight -> true);
    }

    private @Nullable Flight find(Sending sending, Predicate<Flight> fits) {
        return on(sending.from(), sending.to(), sending.kind()).stream()
                .filter(flight -> flight.message.sentNanos() == sending.sentNanos() && fits.test(flight))
                .findFirst()
                .orElse(null);
    }

    /** Ends the flight of a message that a node has received. A liar may have changed its body since it was sent. */
    @Nullable
    Flight arrive(Message message, long nanos) {
        Flight same = find(Sending.of(message), flight -> flight.message.equals(message));
        return end(same == null ? find(Sending.of(message)) : same, nanos);
    }

    /**
     * Ends the flight of a message that was dropped. Where the network does not say when it was sent, it is the one that has just left,
     * or else the oldest.
     */
    @Nullable
    Flight drop(int from, int to, String kind, long sentNanos, long nanos) {
        Flight flight = find(new Sending(from, to, kind, sentNanos == Conflict.NONE ? nanos : sentNanos));
        return end(
                flight == null && sentNanos == Conflict.NONE
                        ? on(from, to, kind).peekFirst()
                        : flight,
                nanos);
    }

    private @Nullable Flight end(@Nullable Flight flight, long nanos) {
        if (flight != null) {
            on(flight.message.from(), flight.message.to(), flight.message.kind())
                    .remove(flight);
            flight.endNanos = nanos;
        }
        return flight;
    }

    private Deque<Flight> on(int from, int to, String kind) {
        return underWay.getOrDefault(new Route(from, to, kind), new ArrayDeque<>(0));
    }
}
