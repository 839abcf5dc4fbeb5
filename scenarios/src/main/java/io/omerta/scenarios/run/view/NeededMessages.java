package io.omerta.scenarios.run.view;

import io.omerta.reports.view.Conflict;
import io.omerta.scenarios.run.view.Flights.Flight;
import io.omerta.sim.network.NodeObserver.Note;
import io.omerta.sim.network.observe.NodeSteps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses, from all that a conflicting operation led to, the few messages that a reader needs, and tells what their receivers did. */
final class NeededMessages {
    /** For one operation, beside those that its result came by: two rounds with five replicas. */
    private static final int USUAL_MAX = 24;

    private static final int HARMED_MAX = 8;
    private static final int LINES_OF_STEP_MAX = 4;

    private final List<Conflict.Operation> operations;
    private final long endNanos;
    private final Set<Flight> needed = new LinkedHashSet<>();
    private int omitted;

    NeededMessages(List<Conflict.Operation> operations, long endNanos) {
        this.operations = operations;
        this.endNanos = endNanos;
    }

    void add(Flight flight) {
        needed.add(flight);
    }

    /** @param followed all that its call led to, in the order of sending */
    void addOfOneOperation(List<Flight> followed) {
        int usual = 0;
        int harmed = 0;
        for (Flight flight : followed) {
            boolean isHarmed = flight.fate != Conflict.Fate.ARRIVED;
            if (!isHarmed && !isOfRunningOperation(flight)) {
                continue;
            }
            if (isHarmed ? harmed++ >= HARMED_MAX : usual++ >= USUAL_MAX) {
                omitted += needed.contains(flight) ? 0 : 1;
                continue;
            }
            for (Flight hop = flight; hop != null && hop.operation == flight.operation; hop = hop.cause) {
                needed.add(hop);
            }
        }
    }

    /** False for what is sent after the result, and for a reply that the client did not wait for. */
    private boolean isOfRunningOperation(Flight flight) {
        Conflict.Operation operation = operations.get(flight.operation);
        if (operation.endedNanos() == Conflict.NONE) {
            return true;
        }
        return flight.message.to() == operation.client()
                ? flight.endNanos != Conflict.NONE && flight.endNanos <= operation.endedNanos()
                : flight.message.sentNanos() < operation.endedNanos();
    }

    int omitted() {
        return omitted;
    }

    List<Conflict.Message> messages() {
        return needed.stream()
                .map(flight -> new Conflict.Message(
                        flight.operation,
                        flight.message.from(),
                        flight.message.to(),
                        flight.message.kind(),
                        SeenNodes.body(flight.message),
                        flight.message.sentNanos(),
                        flight.endNanos,
                        flight.fate,
                        flight.why))
                .sorted(Comparator.comparingLong(Conflict.Message::sentNanos))
                .toList();
    }

    /** What was stored, printed or falsified in the steps of these messages and in the calls, and the states that they led to. */
    List<Conflict.Event> events(List<NodeSteps.Step> calls) {
        return Stream.concat(calls.stream(), needed.stream().flatMap(flight -> flight.steps.stream()))
                .distinct()
                .filter(step -> step.nanos() <= endNanos)
                .flatMap(step -> events(step).limit(LINES_OF_STEP_MAX))
                .toList();
    }

    private static Stream<Conflict.Event> events(NodeSteps.Step step) {
        List<Conflict.Event> events = new ArrayList<>();
        if (!step.before().equals(step.after())) {
            events.add(new Conflict.Event(
                    step.nanos(), step.node(), Conflict.Kind.STATE, step.after().toString()));
        }
        for (Note note : step.notes()) {
            switch (note.kind()) {
                case PRINT -> events.add(
                        new Conflict.Event(step.nanos(), step.node(), Conflict.Kind.PRINT, note.text()));
                case LIE -> events.add(
                        0, new Conflict.Event(step.nanos(), step.node(), Conflict.Kind.LIE, note.text()));
                case WRITE -> events.add(
                        new Conflict.Event(step.nanos(), step.node(), Conflict.Kind.WRITE, note.text()));
                case FLUSHED -> events.add(new Conflict.Event(step.nanos(), step.node(), Conflict.Kind.FLUSHED, ""));
                case FLUSH, KEPT, LOST, TORN -> {}
            }
        }
        return events.stream();
    }
}
