package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.omerta.node.account.V3Wallet;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.SetClock;
import io.omerta.node.machine.Image;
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
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Opens what commit f1a86541 wrote in the middle of a rental. The expected values are those that it printed itself. */
@Timeout(180)
class OpenSessionFoldersIT {
    private static final Instant COPIED = Instant.parse("2027-01-01T22:00:55Z");
    private static final String CONSUMER_HEAD = "c128b7ecb38ce179d505cd813543bbb265770590ef79e1d4050eb87bb60dd649";

    @TempDir
    private Path temporary;

    private final SetClock clock = new SetClock().move(Duration.between(Instant.now(), COPIED));

    @BeforeEach
    void unpack() throws IOException {
        StoredFolders.unpack("open-session", temporary);
    }

    private NodeFolder folder(String name) {
        return new NodeFolder(temporary.resolve(name));
    }

    private RunningNode start(String name) {
        return StoredFolders.resume(folder(name), clock);
    }

    private static String hashAt(RunningNode node, long height) {
        return Objects.requireNonNull(node.look(Peer::chain).hashAt(height)).toHex();
    }

    private static String wallet(RunningNode node, String field) {
        return new V3Wallet(node).answer().path(field + "_credits").asText();
    }

    @Test
    void chainMoneyAndJobAreAsTheyWere() throws Exception {
        try (RunningNode consumer = start("consumer")) {
            assertEquals(CONSUMER_HEAD, hashAt(consumer, 4));
            assertEquals("488.88", wallet(consumer, "free"));
            assertEquals("3.6", wallet(consumer, "locked"));
            JsonNode vm = DeskClient.rented(consumer.folder().machineSocket())
                    .iterator()
                    .next();
            assertEquals("worker-0.swarm", vm.path("name").asText());
            JsonNode job = DeskClient.ask(
                            consumer.folder().machineSocket(),
                            JsonNodeFactory.instance.objectNode().put("command", "swarm_list"))
                    .at("/jobs/0");
            assertEquals("running", job.path("state").asText());
            assertEquals(2, job.path("tasks").asInt());
            assertEquals(vm.path("id"), job.at("/ends/0/machine"));
            assertEquals(
                    "task 0\n", Files.readString(Path.of(job.path("results").asText(), "0.out")));

            try (RunningNode provider = start("provider")) {
                assertEquals("b0acc96e48803ece5f048409977499e613a57aca696fbbe2a430eec41e20c2fd", hashAt(provider, 3));
                assertEquals("7.54", wallet(provider, "incoming"));
            }
        }
    }

    @Test
    void theBackupRestoresChainMoneyAndNames() throws Exception {
        NodeBackup.restore(temporary.resolve("consumer.backup"), folder("restored"), List.of(), null, null, null);
        Files.deleteIfExists(folder("restored").peers());
        try (RunningNode node = start("restored")) {
            assertEquals(CONSUMER_HEAD, hashAt(node, 4));
            assertEquals("488.88", wallet(node, "free"));
            assertEquals(Optional.of("4cc310a5835a2ec0"), node.names().idOf("lab"));
        }
    }

    @Test
    void theImageHasItsParts() throws IOException {
        Image image = new ImageStore(folder("consumer").images()).find("small").orElseThrow();
        assertEquals(14_227_392 + 3_273_200, image.bytes());
        assertEquals(
                "da080bb06970366d0add7bfcf9ec9e81102eee6c4c25406b8f2f41a22b75acd9",
                image.part(Image.Role.KERNEL).orElseThrow().hash().toHex());
    }
}
