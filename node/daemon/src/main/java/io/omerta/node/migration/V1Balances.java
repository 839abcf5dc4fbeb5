package io.omerta.node.migration;

import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.SortedMap;

/**
 * What members have earned and spent in protocol v1, by the chains that a peer has verified.
 *
 * @param absent accounts whose chains the peer lacks
 */
public record V1Balances(
        SortedMap<PeerId, Long> changesMicros, List<PeerId> absent, List<OpenEscrow> open, long nowSeconds) {
    /** Money of a v1 session that is not settled. */
    public record OpenEscrow(PeerId consumer, PeerId provider, long micros) {}

    public static V1Balances of(Peer peer, NetworkTerms terms) {
        SortedMap<PeerId, Long> changes = peer.v1().settledIncomes().holdingsMicros();
        terms.grantsMicros().forEach((account, micros) -> changes.merge(account, -micros, Long::sum));
        List<PeerId> absent = changes.keySet().stream()
                .filter(account -> !account.equals(peer.chain().owner()) && peer.knows(account) < 0)
                .toList();
        changes.values().removeIf(micros -> micros == 0);
        return new V1Balances(
                changes,
                absent,
                peer.v1().settledIncomes().openEscrows().values().stream()
                        .map(escrow -> new OpenEscrow(escrow.consumer(), escrow.provider(), escrow.micros()))
                        .toList(),
                peer.money().orElseThrow().nowSeconds());
    }
}
