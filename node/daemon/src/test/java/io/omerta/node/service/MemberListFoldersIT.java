package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.account.V3Wallet;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.SetClock;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.maintenance.NodeBackup;
import io.omerta.node.membership.NodeMembers;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.swarm.ProviderRecords;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.job.ProviderRecord;
import io.omerta.protocol.peer.Peer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Opens what release d89fd0c5a wrote in the middle of a rental. The expected values are those that it gave itself. */
@Timeout(180)
class MemberListFoldersIT {
    private static final Instant COPIED = Instant.parse("2027-01-04T02:50:19Z");
    private static final Instant COMPACTED = Instant.parse("2027-01-09T14:26:37Z");
    private static final String MEMBER_LIST = "number 1 with 6a43905d1efed90a desk, a831f055b5079e3b lab";
    private static final String RUNNING_JOB = "3ee26260";

    @TempDir
    private Path temporary;

    @BeforeEach
    void unpack() throws IOException {
        StoredFolders.unpack("member-list", temporary);
    }

    @Test
    void theStewardKeepsItsMoneyOpenLockChainAndMemberList() throws Exception {
        try (RunningNode node = resume("consumer", COPIED)) {
            assertStewardIsWhole(node);
            assertEquals(
                    "imported, not confirmed",
                    new V3Wallet(node).answer().at("/payments/0/state").asText());
        }
    }

    @Test
    void theBackupRestoresTheSteward() throws Exception {
        NodeBackup.restore(temporary.resolve("consumer.backup"), folder("restored"), List.of(), null, null, null);
        Files.deleteIfExists(folder("restored").peers());
        try (RunningNode node = resume("restored", COPIED)) {
            assertStewardIsWhole(node);
        }
    }

    @Test
    void theProviderKeepsItsIncomeTrustChainAndMemberList() throws Exception {
        try (RunningNode node = resume("provider", COPIED)) {
            assertEquals(List.of("27.598"), credits(node, "incoming"));
            assertEquals(
                    "20",
                    new V3Wallet(node)
                            .answer()
                            .at("/trust/0/trusted_for_credits")
                            .asText());
            assertEquals("8612b7a5070d26ef05d4ec067b0780ceee53f59f71cb759e32f584a4546e3bea", hashAt(node, 5));
            JsonNode members = new NodeMembers(node).table();
            assertEquals("6a43905d1efed90a desk", members.path("steward").asText());
            assertEquals(MEMBER_LIST, members.path("member_list").asText());
        }
    }

    @Test
    void finishedFailedRunningAndQueuedJobsAreAsTheReleaseListedThem() throws Exception {
        JsonNode stored =
                new JsonMapper().readTree(temporary.resolve("jobs.json").toFile());
        try (RunningNode node = resume("consumer", COPIED)) {
            JsonNode today = DeskClient.ask(
                            node.folder().machineSocket(),
                            JsonNodeFactory.instance.objectNode().put("command", "swarm_list"))
                    .at("/jobs");

            assertEquals(4, today.size());
            for (int i = 0; i < stored.size(); i++) {
                // These describe the node's present work, and it reaches no provider here.
                ObjectNode job = ((ObjectNode) stored.get(i)).remove(List.of("waiting_for", "lines", "lines_ever"));
                if (job.path("id").asText().equals(RUNNING_JOB)) {
                    // Its rental has ended with the import.
                    job.remove(
                            List.of("waiting", "running", "machines", "machines_coming", "settled", "credits_at_most"));
                }
                if (job.has("credits_at_most")) {
                    // A limit now counts the fees of locks too.
                    long feesMicros =
                            Amount.micros(today.get(i).path("credits_fees").asText());
                    job.put(
                            "credits_at_most",
                            Amount.text(
                                    Amount.micros(job.path("credits_at_most").asText()) + feesMicros));
                }
                job.withObjectProperty("filter").remove("exclude_ignored"); // what Git ignores stays home in every job
                StoredFolders.assertHas(job, today.get(i), "job " + i);
            }
            assertEquals("beta fast\n", result(today.get(0), "logs/1.1.out"));
            assertEquals("hello\n", result(today.get(0), "1/out"));
            assertEquals("broken\n", result(today.get(1), "1.err"));
            assertEquals("task 0\n", result(today.get(2), "0.out"));
        }
    }

    @Test
    void theProviderKeepsItsRecord() {
        ProviderRecords records = new ProviderRecords(temporary.resolve("consumer/rented/providers"), Assertions::fail);

        assertEquals(ProviderRecord.COMPLETED, records.of("a831f055b5079e3b"));
    }

    @Test
    void theImageHasItsParts() throws IOException {
        ImageStore store = new ImageStore(folder("consumer").images());
        Image image = store.find("tiny").orElseThrow();

        assertTrue(store.isSound(image));
        byte[] kernel = store.read(image.part(Image.Role.KERNEL).orElseThrow().hash(), 0, 100);
        assertEquals("a kernel", new String(kernel, StandardCharsets.US_ASCII));
    }

    @Test
    void aNodeThatHasReturnedKeepsItsMoneyAndChain() throws Exception {
        try (RunningNode node = resume("returned", COMPACTED)) {
            assertEquals(List.of("993.97", "0.03"), credits(node, "free", "deposit"));
            assertEquals(
                    6_000_000,
                    node.past().orElseThrow().payments().stream()
                            .filter(each -> !each.isIncome())
                            .mapToLong(each -> each.micros())
                            .sum());
            assertEquals("5191ac642e527bd60336ff8f49e14d96dd298b1c266bf4831829b5eae933673f", hashAt(node, 10));
        }
    }

    private static void assertStewardIsWhole(RunningNode node) {
        assertEquals(List.of("388.85", "80", "0.05"), credits(node, "free", "reserve", "deposit"));
        assertEquals("51d5cf4f510b681ac533fcfa2cc3450576be97a15c82031efd96bb3c9ee738d6", hashAt(node, 14));
        assertEquals(
                MEMBER_LIST, new NodeMembers(node).table().path("member_list").asText());
    }

    private static String result(JsonNode job, String file) throws IOException {
        return Files.readString(Path.of(job.path("results").asText(), file));
    }

    private static List<String> credits(RunningNode node, String... fields) {
        JsonNode wallet = new V3Wallet(node).answer();
        return Stream.of(fields)
                .map(field -> wallet.path(field + "_credits").asText())
                .toList();
    }

    private static String hashAt(RunningNode node, long height) {
        return node.look(Peer::chain).hashAt(height).toHex();
    }

    private RunningNode resume(String name, Instant now) {
        return StoredFolders.resume(folder(name), new SetClock().move(Duration.between(Instant.now(), now)));
    }

    private NodeFolder folder(String name) {
        return new NodeFolder(temporary.resolve(name));
    }
}
