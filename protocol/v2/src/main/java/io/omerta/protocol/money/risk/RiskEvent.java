package io.omerta.protocol.money.risk;

import io.omerta.protocol.money.Decline;
import io.omerta.protocol.wire.PeerId;

/** A decision of {@link Risk} that concerns other parts or the node's owner. */
public sealed interface RiskEvent {
    /** The node is online from this time, after an absence. */
    record CameOnline(long seconds, long absentSeconds) implements RiskEvent {}

    /** The node was online until this time. It has either lost contact or been stopped. */
    record WentOffline(long seconds, boolean hasLostContact) implements RiskEvent {}

    /** A peer has signed conflicting statements, or a false total. */
    record Convicted(PeerId peer) implements RiskEvent {}

    /** The node does not serve a consumer, or stops serving it. */
    record Declined(PeerId consumer, Decline reason) implements RiskEvent {}

    /** A request was declined that would be fine if the ledger has missed something about this account. */
    record AccountDoubted(PeerId account) implements RiskEvent {}
}
