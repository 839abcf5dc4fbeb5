package io.omerta.node.membership;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.wallet.Amount;
import io.omerta.node.wallet.LedgerReport;
import io.omerta.node.wallet.LedgerText;
import io.omerta.node.wallet.OfficeReport;
import io.omerta.node.wallet.OfficeText;
import io.omerta.node.wallet.StatusLine;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.stream.Stream;

/** The ledger in {@code status}. */
public final class V3Status {
    private final LocalMember node;

    public V3Status(LocalMember node) {
        this.node = node;
    }

    /** None without a base, or while the node is out of the network: nobody sends it what a term names. */
    public static List<StatusLine> lines(LocalMember node) {
        return node.awaitsBase() || node.access().get().isOut()
                ? List.of()
                : new V3Status(node).text().lines();
    }

    LedgerText text() {
        List<PeerId> peers = peers();
        LedgerReport report = node.ledger()
                .read(ledger -> LedgerReport.of(ledger, peers, node.peer().nowMillis()));
        return new LedgerText(report, node.peerId(), node.names()::text);
    }

    OfficeText waits() {
        List<PeerId> peers = peers();
        return new OfficeText(
                node.ledger().read(ledger -> OfficeReport.of(ledger, peers)), node.peerId(), node.names()::text);
    }

    private List<PeerId> peers() {
        return Stream.concat(node.connected().stream(), node.access().refusing().stream())
                .toList();
    }

    public void describe(ObjectNode status) {
        Membership list = new NodeMembers(node).membership();
        long ownMicros = new V3Supply(node).receivedMicros(node.peerId());
        status.put("protocol", "v3");
        if (list.number() > 0 && !node.awaitsBase()) {
            status.put(
                    "grant",
                    Amount.text(list.grantMicros()) + " credits; "
                            + (ownMicros > 0
                                    ? "this node has received " + Amount.text(ownMicros)
                                    : !list.isListed(node.peerId())
                                            ? "this node is not admitted"
                                            : list.mayHaveGrant(node.peerId())
                                                    ? "this node has not received it yet"
                                                    : "none is due to this node"));
        }
    }
}
