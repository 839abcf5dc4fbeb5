package io.omerta.node.egress;

import io.omerta.node.stream.Reason;
import io.omerta.node.stream.Stream;

/** Moves bytes between a stream of a machine and whatever is at its other end. */
interface Pump {
    /** A stream that was asked for has come about. */
    default void opened() {}

    /** The stream has something to read, or room. */
    void changed();

    /** The stream was reset by the other side. */
    void lost(Stream stream, Reason reason);

    /** Nothing more will come; what the other end does not take within some minutes, it does not get. */
    default void giveUpSoon() {}

    /** Whether it can be forgotten. */
    boolean isOver();
}
