package io.omerta.protocol.money;

import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;

/** Sees what becomes of the money of a peer; changes nothing. For metrics, properties and tests. */
public interface MoneyObserver {
    /** The books heard a statement that was new to them. */
    default void heard(Struct statement) {}

    /** A statement, or a message with statements, was not taken. */
    default void refused(StatementRefusal reason) {}

    /** Somebody has signed two statements that contradict each other. */
    default void lied(PeerId liar) {}

    /** The peer hears all there is to hear, or does not any more: then it relies on what others vouch for. */
    default void awake(boolean isAwake) {}

    /** A message from a neighbour carries a time that is far from this node's clock. */
    default void clockDiffers(PeerId neighbour) {}

    /** This node does not serve a consumer, or stops serving it; told each time that a session asks. */
    default void declined(PeerId consumer, Decline reason) {}

    /** Sees nothing. */
    static MoneyObserver none() {
        return new MoneyObserver() {};
    }
}
