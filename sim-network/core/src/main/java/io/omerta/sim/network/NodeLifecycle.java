package io.omerta.sim.network;

import org.apiguardian.api.API;

/** Told when nodes crash, restart and stand still. By default a model has no state to lose. */
@API(status = API.Status.STABLE)
public interface NodeLifecycle {
    /**
     * The node has crashed: what it kept in memory is gone, its timers are gone. Called again for a node that is down
     * already if what it kept on disk is lost now.
     *
     * @param durableStateLost what it kept on disk is gone too
     */
    default void onCrash(int node, boolean durableStateLost) {}

    /** The node runs again, from its durable state; if it is paused, called when it wakes. */
    default void onRestart(int node) {}

    /** The node stands still and keeps its memory; its timers and messages wait. Not called again while it does. */
    default void onPause(int node) {}

    /** The last of its pauses is over; called before it takes what has waited. It may be down all the same. */
    default void onResume(int node) {}
}
