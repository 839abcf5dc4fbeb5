package io.omerta.sim.network;

import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Sees what the nodes of a model do, in order. It must not influence the run. */
@API(status = API.Status.STABLE)
public interface NodeObserver {
    /** A message as the model sent it. */
    record Message(String kind, int from, int to, long sentNanos, long payload, @Nullable Object body) {}

    /** The handler of a message is about to run. */
    void onReceive(Message message);

    /** The handler of a timer is about to run. */
    void onTimer(int node, String name);

    /** A message was handed to the network. */
    void onSend(Message message);

    /** The model has called {@link Network#reportState}. */
    void onState(int node, String state, String detail);
}
