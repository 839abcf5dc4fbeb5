package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.cli.process.BuildInfo;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two live nodes on loopback, operated as their owners would. */
@Timeout(180)
class TwoNodesTest {
    @Test
    void aFounderInvitesAMemberAndPaysIt(@TempDir Path folder) throws Exception {
        try (LocalNetwork network = new LocalNetwork(folder)) {
            network.found("founder");
            network.start("founder");
            network.join("member", "founder");

            network.run("founder", "pay", network.key("member"), "12.5").succeeded();

            network.await("the payment", () -> network.credits("member", "free").equals("12.5"));
            assertEquals("12.5", network.credits("founder", "gifts_given"));

            String version = BuildInfo.ofProcess().version();
            assertEquals(version, network.run("founder", "status").field("version"));
            network.await("the member's version", () -> network.ask("founder", "peers")
                    .at("/peers/0/version")
                    .asText()
                    .equals(version));
        }
    }
}
