package io.omerta.cli.soak;

import io.omerta.node.folder.NodeFolder;
import io.omerta.node.maintenance.FolderHistory;
import io.omerta.protocol.peer.v3.StoredHistory;
import io.omerta.protocol.peer.v3.Transfer;
import io.omerta.protocol.v3.ledger.Account;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The money of a network as one node has it on its disk.
 *
 * @param transfers every payment and lock, whether it counts or not
 */
record Books(List<Transfer> transfers, Map<PeerId, Account> accounts, long feeMicros) {
    static Books read(NodeFolder folder) {
        try (FolderHistory history = FolderHistory.read(folder)) {
            StoredHistory stored = history.stored();
            List<Transfer> transfers = new ArrayList<>();
            stored.forEach((kind, fact) -> {
                if (fact instanceof Fact.Payment || fact instanceof Fact.Lock) {
                    transfers.add(stored.transfer((Fact.Entry) fact));
                }
            });
            return new Books(
                    transfers,
                    Map.copyOf(stored.history().ledger().accounts()),
                    stored.history().terms().feeMicros());
        }
    }
}
