package io.omerta.sim.network;

import java.util.Locale;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Sees what the nodes of a model do, in order. It must not influence the run. */
@API(status = API.Status.STABLE)
public interface NodeObserver {
    /** A message as the model sent it. */
    record Message(String kind, int from, int to, long sentNanos, long payload, @Nullable Object body) {}

    /** Something that a step did or suffered, beside its messages and its state. */
    record Note(Kind kind, String text) {
        /** A printed line, a lie about a message, or one of the kinds of {@code DiskEvent}. */
        public enum Kind {
            PRINT,
            LIE,
            WRITE,
            FLUSH,
            FLUSHED,
            KEPT,
            LOST,
            TORN
        }

        @Override
        public String toString() {
            return kind.name().toLowerCase(Locale.ROOT) + (text.isEmpty() ? "" : ": " + text);
        }
    }

    /** The handler of a message is about to run. */
    void onReceive(Message message);

    /** The handler of a timer is about to run. */
    void onTimer(int node, String name);

    /** A message was handed to the network. */
    void onSend(Message message);

    /** The model has called {@link Network#reportState}. */
    void onState(int node, String state, String detail);

    /** Belongs to the node's present step, or to its crash. */
    default void onNote(int node, Note note) {}
}
