package io.omerta.node.service;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.peer.LiveLedger;
import java.util.List;

/** The ledger of protocol v3 in {@code status}. */
final class V3Status {
    private final LiveLedger ledger;

    V3Status(RunningNode node) {
        this.ledger = node.v3().ledger();
    }

    void describe(ObjectNode status) {
        status.put("protocol", "v3");
    }

    List<String> warnings() {
        return ledger.read(own -> own.node().listWarning()).stream().toList();
    }
}
