package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.folder.NodeFolder;
import io.omerta.protocol.rental.PriceLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnRulesIT {
    @Test
    void aRunningNodesLedgerTrustAndMarketHaveItsOwnersRules(@TempDir Path temporary) throws IOException {
        NodeFolder folder = TestNodes.steward(temporary.resolve("node"));
        Files.writeString(
                folder.config(),
                "machines: {pricing: fixed}\nrules: {seal_pause: 2 h, risk_period: 20 d, price_limit: 3}\n",
                StandardOpenOption.APPEND);

        try (RunningNode node = TestNodes.start(folder)) {
            assertEquals(
                    "{seal_pause: 2 h, risk_period: 20 d, price_limit: 3}",
                    node.look(peer -> peer.ledger().node().rules().toString()));
            assertEquals(20 * 86_400L, (long)
                    node.look(peer -> peer.ledger().belief().riskSeconds()));
            assertEquals(
                    6_000_000,
                    PriceLimit.micros(0, node.providing().market().preference().ownPrice()));
        }
    }
}
