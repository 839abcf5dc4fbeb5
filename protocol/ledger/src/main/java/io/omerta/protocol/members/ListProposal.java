package io.omerta.protocol.members;

import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import java.util.List;

/**
 * The list that a steward's command asks for, as its ledger sees it before it is signed.
 *
 * @param steward who signs the list after this one
 * @param listed in ascending order
 * @param withGrant those of them that were never denied a grant
 */
public record ListProposal(
        MemberCommand command, PeerId steward, List<PeerId> listed, List<PeerId> withGrant, long grantMicros) {
    public ListProposal {
        listed = List.copyOf(listed);
        withGrant = List.copyOf(withGrant);
    }

    /** The answer of a ledger. */
    public sealed interface Answer {}

    /** The list is signed with this grant and {@link Membership#extension}. */
    public record Amended(long grantMicros, ByteString extension) implements Answer {}

    /** The list is not signed. */
    public record Refused(String why) implements Answer {}

    /** The ledger has no part in lists, so an extension stays as it is. */
    public record Unchanged() implements Answer {}

    /** The answer where there is no ledger. */
    public Answer withoutLedgerPart() {
        return command instanceof MemberCommand.SetWitnesses
                ? new Refused("a list without a ledger names no witnesses")
                : new Unchanged();
    }
}
