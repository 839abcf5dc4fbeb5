package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.service.NodeExamination;
import io.omerta.protocol.peer.V2Reserve;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the owner of a restored node reads and types. */
@Timeout(600)
class RestoreIT {
    @Test
    void aStaleBackupBesideAnOfflinePeerPaysOnlyAfterItsOwnerConfirms(@TempDir Path temporary) throws Exception {
        try (LocalNetwork network = new LocalNetwork(temporary)) {
            String backup = temporary.resolve("backup").toString();
            network.create("founder", "init");
            network.start("founder");
            network.run("founder", "supply", "--reserve", "500").succeeded();
            network.run("founder", "backup", backup).succeeded();
            network.join("server", "founder");
            network.join("laptop", "founder");
            String server = network.key("server");
            network.run("founder", "pay", server, "12", "--from-reserve").succeeded();
            network.stop("laptop");
            network.run("founder", "admit", network.key("laptop")).succeeded();
            network.passUntil(
                    "the list has spread",
                    () -> network.running("server").look(peer -> peer.members().number()) > 0);
            List.of("founder", "server").forEach(network::stop);
            Files.move(network.folder("founder").root(), temporary.resolve("lost"));
            network.start("server");

            network.run("founder", "restore", backup, "--confirm").refused("a later step");
            network.run("backup", "restore", "--confirm").refused("this is a file; --data takes");
            network.run("founder", "restore", backup, "--invite", network.invite("server"))
                    .succeeded();
            network.start("founder");
            network.run("founder", "restore", "--confirm").refused("signs nothing yet");
            network.passUntil(
                    "it acts",
                    () -> network.running("founder").peer().listening().isEmpty());

            String silent = "has not heard from " + ShortPeerId.of(network.id("laptop"));
            network.run("founder", "pay", server, "1")
                    .refused(silent, "12 credits", "double spend", "restore --confirm");
            assertTrue(network.warnings("founder").contains(silent));

            assertTrue(signing(network).contains(silent));
            network.stop("founder");
            assertTrue(signing(network).contains(silent));
            network.start("founder");

            assertEquals("true", network.run("founder", "restore", "--confirm").field("confirmed"));
            assertTrue(network.run("founder", "pay", server, "1").succeeded().startsWith("paid"));
            assertEquals("", signing(network));
            assertEquals("false", network.run("founder", "restore", "--confirm").field("confirmed"));

            assertTrue(network.warnings("founder").contains("supply --confirm"));
            network.run("founder", "supply", "--confirm").succeeded();
            assertEquals(
                    "488",
                    network.ask("founder", "supply").path("reserve_credits").asText());
            assertEquals(
                    List.of(network.id("laptop")),
                    network.running("founder").look(peer -> V2Reserve.of(peer).admitted()));
            LocalNetwork.Result audit = network.run("server", "supply", "--audit", network.key("founder"));
            assertEquals(2, audit.status(), audit.toString());
            assertTrue(audit.out().contains("gap from a restore"), audit.out());
        }
    }

    /** What doctor finds wrong with the founder's signing. */
    private static String signing(LocalNetwork network) {
        return NodeExamination.of(network.folder("founder"), null).stream()
                .filter(finding -> finding.what().equals("signing"))
                .findFirst()
                .orElseThrow()
                .problem();
    }
}
