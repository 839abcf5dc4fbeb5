package io.omerta.importer;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;

/**
 * What a node brings from protocol v1 or v2, whatever the base will be.
 *
 * @param journal replaces the old one. It has the member list and the chain, but no ledger and no open session.
 * @param trust empty if the node never ran protocol v2
 * @param payments the newest first
 * @param rentalMicros by session, what the node has signed for in its latest rentals
 * @param unsettledV1Micros what the node has earned less what it has spent in protocol v1, as far as no balance includes that
 * @param onlineSeconds when the ledger was last online; the time of the last block if it never was
 * @param writtenMillis the latest time that the journal names
 * @param isRestoring whether the node was restored, and still waited for its peers to say what it had signed
 */
public record Imported(
        Chain chain,
        List<byte[]> journal,
        Membership members,
        List<Trust> trust,
        Balance balance,
        List<Payment> payments,
        Map<Hash, Long> rentalMicros,
        long unsettledV1Micros,
        long onlineSeconds,
        long writtenMillis,
        boolean isRestoring) {
    /** For how much the node trusts a peer. */
    public record Trust(PeerId peer, long micros, Origin origin) {
        public enum Origin {
            /** By an introduction, or by payments. */
            EARNED,
            /** The owner has set it, perhaps to 0. Later payments have added to it, but admission must not. */
            OWNER,
            /** The peer has signed conflicting statements, and is trusted for nothing. */
            CONVICTED
        }
    }

    /**
     * The node's money as its old wallet showed it.
     *
     * @param freeMicros without the reserve
     * @param lockedMicros comes back as far as nobody claims it
     * @param incomingMicros signed for this node, and not confirmed yet
     */
    public record Balance(
            long freeMicros, long lockedMicros, long depositMicros, long incomingMicros, long reserveMicros) {}
}
