package io.omerta.node.service;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** What a change of the member list means for the money: portions from a reserve under protocol v2, and new grants under v3. */
interface Admissions {
    /** Carries out {@code omerta node admit}. */
    ObjectNode admit(List<PeerId> peers, boolean undo, boolean withGrant);

    /** The other members that this node's owner has admitted. The member list may be a thief's; these are not. */
    List<PeerId> own();

    /** Why the ledger keeps this node, as the steward, from signing a list for that steward now. */
    Optional<String> obstacle(PeerId nextSteward);

    /** Why the ledger keeps this node from appointing itself. */
    Optional<String> appointmentObstacle();

    /**
     * Gives up what the member list names and no neighbour has sent, so that this node can sign the next list without it.
     *
     * @return whether anything is lost
     * @throws NodeRefusedException starting with the outcome, if it may still arrive
     */
    boolean abandonLostHeads(String outcome);

    /** @param expulsion signs the list, and gives the answer to add to */
    ObjectNode expel(List<PeerId> peers, Supplier<ObjectNode> expulsion);

    /** Adds to the answer of a handover. */
    ObjectNode handedOver(ObjectNode answer);

    /** For {@code status}. */
    Optional<String> warning();
}
