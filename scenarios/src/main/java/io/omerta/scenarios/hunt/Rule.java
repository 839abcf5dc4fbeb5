package io.omerta.scenarios.hunt;

import io.omerta.sim.network.fault.Fault;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** One kind of fault that repeats in a run. */
sealed interface Rule {
    FaultKind kind();

    /** The most faults that it causes, if its fault model counts them. */
    int most();

    /** A rule that a scenario can state as it is: faults at drawn times, or with a chance at each of some messages or steps. */
    record Planned(FaultKind kind, List<Fault> faults) implements Rule {
        @Override
        public int most() {
            return faults.size();
        }
    }

    /**
     * "When a server does this, let that happen, until another does such a step."
     *
     * @param when the chance that it fires at a handler
     * @param lagNanos from the handler to the fault
     * @param lengthNanos of the longest fault; each lasts for at least half of this
     * @param until ends a fault sooner; null if only time does
     * @param replaces whether a new firing ends the last one; otherwise it is skipped while that lasts
     * @param awaitsReply whether it fires again only after a client has had a reply, so that there is something new to lose
     */
    record AtStep(
            ToDoubleFunction<Handler> when,
            long lagNanos,
            Effect effect,
            long lengthNanos,
            @Nullable Mark until,
            boolean replaces,
            boolean awaitsReply,
            int most)
            implements Rule {
        @Override
        public FaultKind kind() {
            return effect.kind();
        }
    }

    /**
     * "When such a message arrives, keep it or a copy until its receiver does such a step."
     *
     * @param lengthNanos it is kept no longer
     */
    record AtArrival(FaultKind kind, String type, double chance, long lengthNanos, Mark until, int most)
            implements Rule {}
}
