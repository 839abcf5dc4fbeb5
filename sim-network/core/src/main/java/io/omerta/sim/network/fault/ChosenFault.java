package io.omerta.sim.network.fault;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.random.RandomStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;

/**
 * A fault that strikes chosen messages or steps, whenever they happen. {@link #at} and {@link #duration} are the window in which
 * it counts them. Each fault counts for itself, whatever others do to the same message or step.
 */
public sealed interface ChosenFault extends Fault {
    Choice choice();

    /** The types of message, or the names of steps, that count; empty for all. */
    List<String> names();

    /** How long its effect can outlast the message or step that it strikes. */
    long aftermathNanos();

    @Override
    default long healedAt() {
        long left = EventKernel.MAX_TIME_NANOS - at();
        return duration() > left || aftermathNanos() > left - duration()
                ? FOREVER
                : at() + duration() + aftermathNanos();
    }

    /**
     * Which of the messages or steps that count are struck.
     *
     * @param nth only this one, from 1; or 0 for each with the probability
     */
    record Choice(long nth, double probability) {
        public Choice {
            Bounds.probability("the probability of a fault", probability);
            if (nth < 0) {
                throw new IllegalArgumentException("messages and steps are counted from 1, but nth is " + nth);
            }
        }

        public static Choice nth(long nth) {
            return new Choice(nth, 0);
        }

        public static Choice each(double probability) {
            return new Choice(0, probability);
        }

        public boolean isSingle() {
            return nth > 0;
        }
    }

    /** A time, or the upper limit of a uniform draw. */
    record Delay(long nanos, boolean isDrawn) {
        private static final MathContext READABLE = new MathContext(2, RoundingMode.DOWN);

        public Delay {
            Bounds.notNegative("the delay of a message", nanos);
        }

        /** Draws have two digits, since a minimised scenario lists them. */
        long draw(RandomStream stream) {
            return isDrawn
                    ? BigDecimal.valueOf((long) (stream.nextDouble() * nanos))
                            .round(READABLE)
                            .longValue()
                    : nanos;
        }
    }

    /** What a node does. */
    enum Step {
        /** It handles a message; the name is its type. */
        RECEIVE,
        /** It sends a message; the name is its type. */
        SEND,
        /** It handles a timer. */
        TIMER,
        /** It reports a state. */
        STATE,
        /** It writes to its disk; the name is the key. */
        WRITE
    }

    /** Strikes messages as they reach their receivers, which are its {@link #nodes}. */
    sealed interface OfMessages extends ChosenFault {
        NodeSelector from();
    }

    /** A message arrives later. On the reliable transport, those behind it wait. */
    record DelayMessage(
            long at,
            long duration,
            NodeSelector from,
            NodeSelector nodes,
            List<String> names,
            Choice choice,
            Delay delay)
            implements OfMessages {
        public DelayMessage {
            Bounds.time(at, duration);
            names = List.copyOf(names);
        }

        @Override
        public long aftermathNanos() {
            return delay.nanos();
        }
    }

    /** A datagram is lost. */
    record DropMessage(long at, long duration, NodeSelector from, NodeSelector nodes, List<String> names, Choice choice)
            implements OfMessages {
        public DropMessage {
            Bounds.time(at, duration);
            names = List.copyOf(names);
        }

        @Override
        public long aftermathNanos() {
            return 0;
        }
    }

    /** A datagram arrives once more, after the delay. */
    record DuplicateMessage(
            long at,
            long duration,
            NodeSelector from,
            NodeSelector nodes,
            List<String> names,
            Choice choice,
            Delay delay)
            implements OfMessages {
        public DuplicateMessage {
            Bounds.time(at, duration);
            names = List.copyOf(names);
        }

        @Override
        public long aftermathNanos() {
            return delay.nanos();
        }
    }

    /**
     * A node crashes once the handler in which it took a step has returned, and restarts.
     *
     * @param lagNanos from the step to the crash
     * @param downtimeNanos from the crash to the restart
     */
    record CrashAfter(
            long at,
            long duration,
            NodeSelector nodes,
            Step step,
            List<String> names,
            Choice choice,
            long lagNanos,
            long downtimeNanos,
            boolean loseDurableState,
            InFlight inFlight)
            implements ChosenFault {
        public CrashAfter {
            Bounds.time(at, duration);
            Bounds.notNegative("the lag of a crash", lagNanos);
            if (downtimeNanos < 1) {
                throw new IllegalArgumentException("a downtime must be above 0, but is " + downtimeNanos + " ns");
            }
            names = List.copyOf(names);
        }

        @Override
        public long aftermathNanos() {
            return lagNanos + Math.min(downtimeNanos, FOREVER - lagNanos);
        }

        @Override
        public boolean mayCrash() {
            return true;
        }
    }
}
