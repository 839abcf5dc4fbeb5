package io.omerta.sim.network.plan.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.protocol.crypto.SimulatedHasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.money.MoneyChoices;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.MoneySetup;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RestartAuditTest {
    @Test
    void aJournalThatLacksAChangeIsReported() {
        SimulatedIdentities keys = new SimulatedIdentities(1);
        NodeIdentity self =
                new NodeIdentity(keys.signer(0), new SimulatedHasher(), keys.verifier(), ByteString.of(new byte[32]));
        PeerId other = keys.signer(1).peerId();
        MoneySetup setup = MoneySetup.ofNode(
                MoneyTerms.of(Map.of(other, 900L)), new TreeMap<>(Map.of(other, 5L)), 1, MoneyChoices.DEFAULT);
        MoneyNode node = new MoneyNode(self, setup, new MoneyObserver() {});
        node.start(List.of(), 1000 * Members.EPOCH_SECONDS);
        List<byte[]> stale = node.snapshot();
        node.trust(other, 7);
        RestartAudit audit = new RestartAudit("node_0", self, setup, Map.of("thief", other));

        audit.require(node);
        assertEquals(
                "node_0: a restart changes the trust in thief from 7 to 5",
                assertThrows(IllegalStateException.class, () -> audit.restarted(node, stale))
                        .getMessage());
    }
}
