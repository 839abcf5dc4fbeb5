package io.omerta.sim.kernel;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * What a model sees of the kernel. Times are nanoseconds of virtual time from the start of the run, from 0 to {@link
 * #MAX_TIME_NANOS}.
 */
public interface EventKernel {
    /** The source of control events: faults, probes, the end of a run. It comes before every entity at equal times. */
    int CONTROL = 0;

    /** Name of the type of the events of {@link #scheduleControl}, which have no target. */
    String CONTROL_TYPE = "control";

    /** The latest time that can be scheduled: about 146 years. */
    long MAX_TIME_NANOS = Long.MAX_VALUE / 2;

    /** Virtual time now. */
    long now();

    /**
     * Declares a type of event.
     *
     * @param name name for traces and error messages
     * @return the number to schedule it with; numbers count up from 0 in the order of declaration
     */
    int eventType(String name, EventHandler handler);

    /** The name a type was declared with. */
    String eventTypeName(int type);

    /**
     * Schedules an event.
     *
     * @param timeNanos when; not before now
     * @param source entity that schedules, from 0 without large gaps (a counter is kept for each number up to the
     *     largest); orders events of equal time
     * @param type from {@link #eventType}
     * @param target entity the event is for, from 0
     * @param body any object, or null; not part of the trace, so it must follow from what is
     * @return a handle for {@link #cancel}; always positive
     * @throws IllegalArgumentException if the time is past or beyond {@link #MAX_TIME_NANOS}, the type was not declared,
     *     or an entity is negative
     */
    long schedule(long timeNanos, int source, int type, int target, long a, long b, long c, @Nullable Object body);

    /** Schedules a rare event as an action, with {@link #CONTROL} as its source. */
    long scheduleControl(long timeNanos, String label, Runnable action);

    /**
     * Cancels a pending event.
     *
     * @return false if it was executed or cancelled before
     */
    boolean cancel(long handle);

    /**
     * Cancels a pending event only if it has one of the given types.
     *
     * @return false if the handle names no such event
     */
    default boolean cancelOfTypes(long handle, BitSet types) {
        boolean[] found = {false};
        types.stream()
                .forEach(type -> forEachPending(
                        type, (pending, time, source, target, a, b, c, body) -> found[0] |= pending == handle));
        return found[0] && cancel(handle);
    }

    /**
     * Gives a pending event another time and type. Its handle names nothing afterwards.
     *
     * @param type the one that it has
     * @return false if the handle names no such event
     */
    @API(status = API.Status.INTERNAL)
    default boolean move(long handle, int type, long newTimeNanos, int newType) {
        List<Runnable> moved = new ArrayList<>();
        forEachPending(type, (pending, time, source, target, a, b, c, body) -> {
            if (pending == handle) {
                moved.add(() -> schedule(newTimeNanos, source, newType, target, a, b, c, body));
            }
        });
        moved.forEach(Runnable::run);
        return !moved.isEmpty() && cancel(handle);
    }

    /** From within an event: the handle that it was scheduled with. */
    @API(status = API.Status.INTERNAL)
    default long currentHandle() {
        throw new UnsupportedOperationException("a kernel needs currentHandle() to run paused or busy nodes");
    }

    /** Number of events that are scheduled and neither executed nor cancelled. */
    int pending();

    /** Shows every pending event of one type, ordered by (source, counter). Scheduling meanwhile is not allowed. */
    void forEachPending(int type, PendingEventVisitor visitor);

    /** Sees one pending event. */
    @FunctionalInterface
    interface PendingEventVisitor {
        void visit(long handle, long timeNanos, int source, int target, long a, long b, long c, @Nullable Object body);
    }

    /**
     * From within an event: shows those that this run will execute next unless something is scheduled or cancelled, in their order. A
     * kernel may show fewer than the visitor asks for. Scheduling meanwhile is not allowed.
     */
    @API(status = API.Status.INTERNAL)
    default void preview(NextEventVisitor visitor) {}

    /** Sees one of the next events. */
    @API(status = API.Status.INTERNAL)
    @FunctionalInterface
    interface NextEventVisitor {
        /** @return whether to show another */
        boolean visit(long timeNanos, int type, int target, long a, long b, @Nullable Object body);
    }

    /** Time of the next event, or {@link Long#MAX_VALUE} if there is none. */
    long nextTimeNanos();

    /**
     * Executes every event up to and including a time, then sets the clock to it. Slicing a run into several calls
     * changes nothing.
     *
     * @param timeNanos not before now, at most {@link #MAX_TIME_NANOS}
     * @throws SimulationFailure if a handler throws anything
     */
    void runUntil(long timeNanos);

    /**
     * Executes every event up to and including a time, as {@link #runUntil} does, but leaves the clock at the last event
     * executed: for runs that end when nothing is left to happen.
     */
    void runPending(long untilNanos);

    /**
     * Sets the clock forward without executing anything.
     *
     * @throws IllegalArgumentException if the time is past or beyond {@link #MAX_TIME_NANOS}, or an event is due before it
     */
    void advanceTo(long timeNanos);

    /**
     * Executes the next event, if there is one.
     *
     * @return whether there was one
     */
    boolean step();

    /** Makes {@link #runUntil} return after the event now being executed; the clock stays at that event. */
    void stop();

    /** Number of events executed. */
    long executed();

    /** The record of what was executed. */
    Trace trace();
}
