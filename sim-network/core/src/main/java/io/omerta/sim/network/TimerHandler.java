package io.omerta.sim.network;

import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Told when a timer of one kind runs out. */
@FunctionalInterface
@API(status = API.Status.STABLE)
public interface TimerHandler {
    /**
     * @param node whose timer it is
     * @param payload word given at the start
     */
    void onTimer(int node, long payload);

    /** An object of a timer that gives it a name of its own in sequence diagrams. */
    interface Named {
        String timerName();
    }

    /** For timers that are started with an object. */
    @FunctionalInterface
    interface WithBody {
        void onTimer(int node, long payload, @Nullable Object body);
    }
}
