package io.omerta.node.wallet;

import io.omerta.protocol.peer.v3.Finality;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.peer.v3.Readings;
import io.omerta.protocol.peer.v3.Transfer;
import io.omerta.protocol.wire.PeerId;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;

/**
 * The health of a ledger at one moment, without words.
 *
 * @param isFetching whether the node is reconciling with a neighbour
 * @param repeated the payments and locks that the node has repeated lately
 * @param floods how many statements each flooding signer has made in a day
 */
public record LedgerReport(
        long nowMillis,
        Finality finality,
        boolean isFetching,
        OfficeReport offices,
        List<Transfer> repeated,
        long debtMicros,
        SortedMap<PeerId, Integer> floods) {
    /** Call it between two inputs. See {@link OfficeReport#of}. */
    public static LedgerReport of(PeerLedger ledger, Collection<PeerId> peers, long nowMillis) {
        Readings readings = ledger.readings();
        return new LedgerReport(
                nowMillis,
                readings.finality(nowMillis),
                ledger.node().links().isReconciling(),
                OfficeReport.of(ledger, peers),
                readings.repeated(nowMillis),
                readings.debtMicros(),
                readings.floods());
    }
}
