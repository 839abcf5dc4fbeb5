package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.admin.NodeAdmin;
import io.omerta.node.folder.GrantFile;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.SetClock;
import io.omerta.node.monitoring.MarketStatus;
import io.omerta.node.monitoring.NodeHttp;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MarketPageIT {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theStatusPageExplainsOnlyTheRulesThatTheNodeFollows(boolean hasGrant, @TempDir Path temporary)
            throws Exception {
        StoredFolders.unpack("steward", temporary);
        NodeFolder folder = new NodeFolder(temporary.resolve("consumer"));
        new GrantFile(folder).write(hasGrant ? 160_000_000 : 0);
        SetClock clock = new SetClock().move(Duration.between(Instant.now(), Instant.parse("2027-01-02T12:36:51Z")));

        try (RunningNode node = StoredFolders.resume(folder, clock)) {
            String page = NodeHttp.page(node, new NodeAdmin(node), new MarketStatus(node));

            assertEquals(hasGrant, page.contains("Only admitted providers are asked"), page);
            assertEquals(hasGrant, page.contains("divided by the grant"), page);
            assertEquals(!hasGrant, page.contains("Pricing: fixed."), page);
        }
    }
}
