package io.omerta.sim.network.transport;

import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** What the transport needs from the network: unreliable packets below it, and the receivers of messages above it. */
@API(status = API.Status.STABLE)
public interface Wire {
    /** A message of a workload; {@code readyNanos} is when its sender has finished processing it. */
    record Message(
            int kind,
            int from,
            int to,
            int sizeBytes,
            long payload,
            @Nullable Object body,
            long sentNanos,
            long readyNanos) {}

    /** Why the transport gave up a message. */
    enum Failure {
        SENDER_DOWN,
        RECEIVER_DOWN,
        TIMED_OUT,
        BUFFER_FULL
    }

    /** One direction between two nodes. */
    interface Path {
        /**
         * Sends a packet, which may arrive once, twice or never.
         *
         * @param number identifies the packet in the trace
         * @return when it will have left the sender's queue
         */
        long send(int sizeBytes, long number, Runnable onArrival);

        /** By when the packets sent so far will have left the sender's queue, at the rates of this moment. */
        default long leftNanos() {
            return drainedNanos();
        }

        /** When the packets sent so far are due at the other end; asked again at that time. */
        long drainedNanos();
    }

    Path path(int from, int to);

    boolean isUp(int node);

    void deliver(Message message);

    void drop(Message message, Failure failure);

    /**
     * A node's connection with a peer has failed. Called before its messages are dropped.
     *
     * @return whether the node will be told
     */
    default boolean reportsBroken(int node, int peer, Failure failure, boolean wasEstablished) {
        return false;
    }

    /** A peer has crashed while messages to the node are on their way, or the last of them has arrived or is lost. */
    @API(status = API.Status.INTERNAL)
    default void onDraining(int node, int peer, boolean begins) {}
}
