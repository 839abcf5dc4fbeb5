package io.omerta.sim.network;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.fault.Conditions;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Foresees the steps that nodes will take after the present one, whatever they send meanwhile: those that are due before a message from
 * any of the earlier steps can reach a link of another node. This is the lookahead of conservative parallel simulation (Chandy and Misra,
 * 1979).
 *
 * <p>It shows only timers and arriving datagrams of nodes that take them at once and keep true time, and stops at any other event, such
 * as a fault. It shows nothing while a fault or a search may react to steps. What nodes do to themselves is left to the caller: they may
 * start or cancel timers, flush, or become busy.
 */
public final class Lookahead {
    /** Sees the steps in their order. Each method returns whether to show another. */
    public interface Visitor {
        /** @param kind from {@link Network#messageKind} */
        boolean onMessage(long timeNanos, int kind, int to, int from, @Nullable Object body);

        /** @param kind from {@link Network#timerKind} */
        boolean onTimer(long timeNanos, int kind, int node, long payload, @Nullable Object body);
    }

    private final EventKernel kernel;
    private final Conditions conditions;
    private final NodeStates states;
    private final Endpoints endpoints;
    private final IntToLongFunction leastDelayNanos;

    /** The first time at which a message from one of the steps so far may matter. */
    private long horizonNanos;

    Lookahead(
            EventKernel kernel,
            Conditions conditions,
            NodeStates states,
            Endpoints endpoints,
            IntToLongFunction leastDelayNanos) {
        this.kernel = kernel;
        this.conditions = conditions;
        this.states = states;
        this.endpoints = endpoints;
        this.leastDelayNanos = leastDelayNanos;
    }

    void preview(int node, Visitor visitor) {
        horizonNanos = Long.MAX_VALUE;
        if (conditions.triggers().isIdle() && states.observer == null && admits(node, kernel.now())) {
            kernel.preview((time, type, target, a, b, body) -> show(visitor, time, type, target, a, b, body));
        }
    }

    private boolean show(Visitor visitor, long timeNanos, int type, int node, long a, long b, @Nullable Object body) {
        if (states.isTimer(type)) {
            return states.isPresentLife(node, b)
                    && !(body instanceof NodeStates.Overdue) // it may have been cancelled
                    && admits(node, timeNanos)
                    && visitor.onTimer(timeNanos, type, node, a, body);
        }
        MessageKind kind = endpoints.deliveredBy(type);
        return kind != null
                && !Envelope.isCorrupted(b)
                && admits(node, timeNanos)
                && visitor.onMessage(
                        timeNanos,
                        kind.index,
                        node,
                        Envelope.from(b),
                        body instanceof Transit datagram ? datagram.open() : body);
    }

    /** Whether a step is certain. It then limits the later ones. */
    private boolean admits(int node, long timeNanos) {
        if (timeNanos >= horizonNanos || !states.takesAtOnce(node) || !keepsTrueTime(node, timeNanos)) {
            return false;
        }
        horizonNanos = Math.min(horizonNanos, timeNanos + leastDelayNanos.applyAsLong(node));
        return true;
    }

    private boolean keepsTrueTime(int node, long timeNanos) {
        return conditions.clear(node, node)
                || (conditions.clockDrift(node) == 0 && conditions.clockNanos(node, timeNanos) == timeNanos);
    }
}
