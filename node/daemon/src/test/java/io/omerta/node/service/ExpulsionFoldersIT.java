package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.database.DiskStore;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.SetClock;
import io.omerta.node.ledger.NodeHistory;
import io.omerta.node.ledger.PeerSetup;
import io.omerta.node.maintenance.FolderHistory;
import io.omerta.node.maintenance.HistoryRepair;
import io.omerta.node.maintenance.NodeBackup;
import io.omerta.protocol.peer.Peer;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens a club with a handover and an expulsion that has no terms of office yet. The expected values are those that its program showed. */
@Timeout(180)
class ExpulsionFoldersIT {
    private static final JsonMapper JSON = new JsonMapper();
    private static final long CREDIT = 1_000_000;

    private enum Way {
        FOLDER,
        BACKUP,
        /** Of the folder that has not been started. */
        NEW_BACKUP,
        RECOMPUTED
    }

    @TempDir
    Path root;

    private V3Network net;

    @BeforeEach
    void unpack() throws IOException {
        StoredFolders.unpack("expulsion", root);
        Instant stopped =
                Instant.parse(Files.readString(root.resolve("shown/time")).strip());
        net = new V3Network(root, new SetClock().move(Duration.between(Instant.now(), stopped)));
        // Otherwise each would count as restored.
        Stream.of("ann", "bob", "cat", "dan", "eve", "lap")
                .forEach(name -> net.folder(name).origin().settleWithHistory());
    }

    @AfterEach
    void stop() {
        net.close();
    }

    private JsonNode shown(String name, String command) throws IOException {
        return JSON.readTree(
                root.resolve("shown/" + name + "-" + command + ".json").toFile());
    }

    private void assertLedgersAreAsShown(NodeFolder folder, String name) throws Exception {
        JsonNode today = MovingNetwork.check(folder, root.resolve("export.json"));
        for (String part : List.of("ledger", "firm", "members")) {
            assertEquals(shown(name, "history").required(part), today.required(part), part);
        }
    }

    private void assertStartsAsShown(String folder, String name) throws Exception {
        RunningNode node = net.start(folder);
        JsonNode members = net.ask(node, "members");
        for (String field : List.of("steward", "member_list", "listed")) {
            assertEquals(shown(name, "members").required(field), members.path(field), field);
        }
        assertEquals(expelled(shown(name, "members")), expelled(members));
        assertEquals(name.equals("eve"), node.access().get().isOut());
        assertEquals(
                shown(name, "witnesses").findValuesAsText("peer"),
                net.ask(node, "witnesses").findValuesAsText("peer"));
        assertEquals(List.of(), net.warnings(node, "damaged"));
        net.stop(node);
        assertLedgersAreAsShown(node.folder(), name);
        StoredFolders.assertRecomputes(node.folder());
    }

    private static List<String> expelled(JsonNode members) {
        return members.required("members")
                .valueStream()
                .filter(row -> row.path("expelled").asBoolean())
                .map(row -> row.path("short_id").asText())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann", "cat", "eve", "lap"})
    void aFolderIsReadWithoutAStart(String name) throws Exception {
        assertLedgersAreAsShown(net.folder(name), name);
        StoredFolders.assertRecomputes(net.folder(name));
        try (FolderHistory history = FolderHistory.read(net.folder(name))) {
            assertTrue(history.printAccount(null, line -> {}, () -> {}));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ann, FOLDER",
        "cat, FOLDER",
        "eve, FOLDER",
        "lap, FOLDER",
        "ann, BACKUP",
        "cat, BACKUP",
        "cat, NEW_BACKUP",
        "cat, RECOMPUTED",
        "dan, RECOMPUTED"
    })
    void aNodeStartsWithItsLedgersAndMembers(String name, Way way) throws Exception {
        Path backup = root.resolve(way == Way.BACKUP ? name + ".backup" : "new.backup");
        if (way == Way.NEW_BACKUP) {
            NodeBackup.write(net.folder(name), backup, null, null, Assertions::fail);
        } else if (way == Way.RECOMPUTED) {
            assertTrue(HistoryRepair.run(net.folder(name), true).orElseThrow().startsWith("history: intact"));
        }
        if (Files.exists(backup)) {
            NodeBackup.restore(backup, net.folder("restored"), List.of(), null, null, null);
            Files.deleteIfExists(net.folder("restored").peers());
            Files.deleteIfExists(net.folder("restored").bootstrap());
        }
        assertStartsAsShown(Files.exists(backup) ? "restored" : name, name);
    }

    /** A kill leaves a part of the database's log, which has one write for each converted table. */
    @ParameterizedTest
    @ValueSource(ints = {30, 60, 90, 100})
    void aKillDuringTheConversionLosesNothing(int writtenPercent) throws Exception {
        NodeFolder folder = net.folder("cat");
        new NodeHistory(
                        folder,
                        PeerSetup.self(
                                folder, folder.identity(null, new SecureRandom()), NodeConfig.read(folder.config())))
                .open()
                .close();
        try (Stream<Path> files = Files.list(DiskStore.folderIn(folder.root()));
                FileChannel log = FileChannel.open(
                        files.filter(file -> file.toString().endsWith(".log"))
                                .max(Comparator.naturalOrder())
                                .orElseThrow(),
                        StandardOpenOption.WRITE)) {
            assertTrue(log.size() > 1_000, "nothing was converted");
            log.truncate(log.size() * writtenPercent / 100);
        }

        assertLedgersAreAsShown(folder, "cat");
        assertStartsAsShown("cat", "cat");
    }

    @Test
    void theClubGoesOnAndALateMemberCatchesUp() throws Exception {
        RunningNode cat = net.start("cat");
        RunningNode ann = net.start("ann");
        RunningNode bob = net.start("bob");
        RunningNode eve = net.start("eve");
        assertTrue(net.ask(bob, "pay", "peer", ann.peerId().toHex(), "amount", "25", "id", "invoice-7")
                .path("paid_before")
                .asBoolean());
        TestNodes.await(() -> cat.isConnected(ann.peerId()) && cat.isConnected(bob.peerId()));

        net.ask(cat, "handover", "peer", bob.peerId().toHex());
        TestNodes.await(() -> bob.admissions().obstacle().isEmpty());
        net.ask(bob, "supply", "grant", "500");
        RunningNode dan = net.start("dan");
        RunningNode lap = net.start("lap");

        Map<RunningNode, Long> credits = Map.of(ann, 522L, bob, 885L, cat, 503L, dan, 150L, eve, 340L, lap, 500L);
        for (RunningNode each : List.of(bob, ann, cat, dan, lap)) {
            TestNodes.await(() -> each.ledger()
                    .read(own -> credits.keySet().stream()
                            .allMatch(member ->
                                    Math.ceilDiv(own.node().history().firm().balanceMicros(member.peerId()), CREDIT)
                                            == credits.get(member))));
            TestNodes.await(() -> each.folder().network().equals(cat.folder().network()));
            assertEquals(List.of(eve.peerId()), each.look(Peer::members).expelled());
            assertEquals(Optional.of(bob.peerId()), each.look(Peer::members).steward());
            assertFalse(each.isConnected(eve.peerId()));
        }
        MovingNetwork.check(lap, root.resolve("export.json"));
        StoredFolders.assertRecomputes(lap.folder());
    }
}
