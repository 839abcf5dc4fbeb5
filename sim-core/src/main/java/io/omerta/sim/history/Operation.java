package io.omerta.sim.history;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A call and what became of it.
 *
 * @param server the node that was asked, or {@link #NO_SERVER}
 * @param isFinal whether it belongs to the last phase, when all replicas should have caught up
 * @param ended when its client learnt the outcome or gave up; {@link Moment#NEVER} if it did neither
 * @param result null unless the outcome is {@link Outcome#OK}
 */
public record Operation(
        long id,
        int client,
        int server,
        Call call,
        boolean isFinal,
        Moment called,
        Moment ended,
        Outcome outcome,
        @Nullable Object result) {
    public static final int NO_SERVER = -1;

    /** What the client knows. */
    public enum Outcome {
        /** It took effect between its call and its end. */
        OK,
        /** It took no effect, and never will. */
        FAILED,
        /** It may take effect at any time after its call, or never. */
        UNKNOWN;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * A point of a history.
     *
     * @param nanos true time
     * @param order counts calls and results, and so orders those of one instant
     */
    public record Moment(long nanos, int order) {
        public static final Moment NEVER = new Moment(-1, Integer.MAX_VALUE);
    }

    public boolean isOk() {
        return outcome == Outcome.OK;
    }

    /** Whether it is a change in the last phase. It shows that the service still works; no read follows that could test it. */
    public boolean isProbe() {
        return isFinal && !call.is(Call.READ);
    }

    /** Whether it certainly took effect before the other was called. */
    public boolean precedes(Operation other) {
        return isOk() && ended.order < other.called.order;
    }

    /** Whether the other's result may show its effect. */
    public boolean mayAffect(Operation other) {
        return outcome != Outcome.FAILED && called.order < other.ended.order;
    }
}
