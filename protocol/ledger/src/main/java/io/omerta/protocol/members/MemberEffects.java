package io.omerta.protocol.members;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;

/** What a {@link MemberNode} asks of its peer. */
public interface MemberEffects {
    void send(PeerId to, Parcel payload);

    /** Journals an entry that replaces all earlier ones. It is durable before anything that is sent after it. */
    void store(Parcel entry);

    /** Appends a block to the node's own chain. */
    void record(Struct body);

    /** The node has another list or steward now. */
    void changed(Membership membership);

    /** A message or command had no effect. */
    void refused(String why);

    /** Asks the ledger for its part of a list. Unless it refuses, the list is signed within this input. */
    default ListProposal.Answer propose(ListProposal proposal) {
        return proposal.withoutLedgerPart();
    }

    /** The list in force is now what a command has asked for, or was so already. */
    default void obeyed(MemberCommand command) {}
}
