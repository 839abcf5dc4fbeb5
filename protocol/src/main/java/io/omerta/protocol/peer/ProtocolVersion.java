package io.omerta.protocol.peer;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.gossip.GossipItem;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.wire.PeerId;

/**
 * What one protocol version adds to a peer. {@link PeerParts} chooses the versions, and the rest of the peer calls each in turn. A
 * v2 peer also runs v1, so that sessions from before an upgrade can end.
 */
interface ProtocolVersion {
    /** Adds the native functions of this version's transactions. */
    NativeLibrary natives(NativeLibrary ofEarlierVersions);

    /** Restricts which transactions may begin. */
    default Programs transactions(Programs programs) {
        return programs;
    }

    default void beforeInput(PeerTurn turn) {}

    /** An input is about to reach its first session. */
    default void beforeSessions(PeerTurn turn) {}

    /** Whether this version keeps an input from the rest of the peer: it is its own, or it will hand it to the sessions later. */
    default boolean takes(Input input, PeerTurn turn) {
        return false;
    }

    default void afterInput(PeerTurn turn) {}

    /** Restores this version's state, before any session resumes. */
    default void start(PeerJournal journal, PeerTurn turn) {}

    /** Every version sees each frame. Returns whether it belongs to this one. */
    default boolean onFrame(PeerId from, Frame frame, PeerTurn turn) {
        return false;
    }

    default void onCommand(PeerCommand command, PeerTurn turn) {}

    /** A timer has fired that no shared part owns. */
    default void onTimer(long timer, PeerTurn turn) {}

    /** A neighbour has announced its features. */
    default void onNegotiated(PeerId neighbour, Negotiation negotiation, PeerTurn turn) {}

    /** Chain gossip has sent its keepalives. */
    default void onKeepalive(PeerTurn turn) {}

    /** Chain gossip is about to compare its items with a neighbour's. */
    default void onComparison(PeerTurn turn) {}

    default void onGossip(GossipItem item) {}

    /** More blocks of another peer's chain have been verified. */
    default void onChain(Chain chain) {}
}
