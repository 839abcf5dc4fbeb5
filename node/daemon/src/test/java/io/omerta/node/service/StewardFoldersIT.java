package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.omerta.node.account.V3Wallet;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.SetClock;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.maintenance.NodeBackup;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.protocol.peer.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Opens what release 656e286f wrote in the middle of a rental. The expected values are those that it gave itself. */
@Timeout(180)
class StewardFoldersIT {
    private static final Instant COPIED = Instant.parse("2027-01-02T12:36:51Z");

    @TempDir
    private Path temporary;

    private final SetClock clock = new SetClock().move(Duration.between(Instant.now(), COPIED));

    @BeforeEach
    void unpack() throws IOException {
        StoredFolders.unpack("steward", temporary);
    }

    @Test
    void theStewardKeepsItsMoneyReserveJobAndImage() throws Exception {
        try (RunningNode node = StoredFolders.resume(folder("consumer"), clock)) {
            assertStewardIsWhole(node);
            JsonNode job = DeskClient.ask(
                            node.folder().machineSocket(),
                            JsonNodeFactory.instance.objectNode().put("command", "swarm_list"))
                    .at("/jobs/0");
            assertEquals("running", job.path("state").asText());
            assertEquals(
                    "task 0\n", Files.readString(Path.of(job.path("results").asText(), "0.out")));
            assertEquals(
                    14_231_488 + 3_361_146,
                    new ImageStore(node.folder().images())
                            .find("small")
                            .orElseThrow()
                            .bytes());
        }
    }

    @Test
    void theProviderKeepsItsIncomeAndTrust() throws Exception {
        try (RunningNode node = StoredFolders.resume(folder("provider"), clock)) {
            JsonNode wallet = new V3Wallet(node).answer();
            assertEquals("27.53", wallet.path("incoming_credits").asText());
            assertEquals("20", wallet.at("/trust/0/trusted_for_credits").asText());
        }
    }

    @Test
    void theBackupRestoresTheSteward() throws Exception {
        NodeBackup.restore(temporary.resolve("consumer.backup"), folder("restored"), List.of(), null, null, null);
        Files.deleteIfExists(folder("restored").peers());
        try (RunningNode node = StoredFolders.resume(folder("restored"), clock)) {
            assertStewardIsWhole(node);
        }
    }

    private static void assertStewardIsWhole(RunningNode node) {
        JsonNode wallet = new V3Wallet(node).answer();
        assertEquals("388.87", wallet.path("free_credits").asText());
        assertEquals("80", wallet.path("reserve_credits").asText());
        assertEquals("3.6", wallet.path("locked_credits").asText());
        assertEquals(Optional.of("76672df460f0d8f2"), node.names().idOf("lab"));
        assertEquals(
                "4cb4c8b12e1eecfd1d71e5bc3223485a3fe64d819e4eb29c57ff656ec4ede4e5",
                node.look(Peer::chain).hashAt(9).toHex());
    }

    private NodeFolder folder(String name) {
        return new NodeFolder(temporary.resolve(name));
    }
}
