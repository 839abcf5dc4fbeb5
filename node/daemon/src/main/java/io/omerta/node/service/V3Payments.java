package io.omerta.node.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;

/** Pays under protocol v3. */
final class V3Payments {
    private static final JsonMapper JSON = new JsonMapper();

    private final RunningNode node;

    V3Payments(RunningNode node) {
        this.node = node;
    }

    ObjectNode pay(JsonNode request) {
        PeerId payee = new PeerLookup(node).find(request.path("peer").asText());
        try {
            Hash payment = node.v3()
                    .ledger()
                    .pay(payee, Amount.micros(request.path("amount").asText()));
            return JSON.createObjectNode().put("session", payment.toHex()).put("state", "paid");
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new NodeRefusedException("nothing was paid: " + e.getMessage(), e);
        }
    }
}
