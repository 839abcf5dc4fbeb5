package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.account.V3Wallet;
import io.omerta.node.admin.NodeAdmin;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.database.DiskStore;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.HostClock;
import io.omerta.node.ledger.JournalCare;
import io.omerta.node.ledger.PeerSetup;
import io.omerta.node.maintenance.NodeBackup;
import io.omerta.node.monitoring.NodeMetrics;
import io.omerta.node.ops.EventLog;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.peer.NoMachines;
import io.omerta.node.peer.SessionBook;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.JournalException;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.v3.ledger.Account;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.wire.PeerId;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class JournalCareIT {
    @TempDir
    private Path temporary;

    private final EventLog log = new EventLog(
            new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8),
            ConfigKey.LogLevel.ERROR,
            ConfigKey.LogFormat.TEXT);
    private NodeFolder folder;
    private PeerId id;

    /** A founder whose journal has a hundred entries that few can replace. */
    @BeforeEach
    void found() throws IOException {
        folder = TestNodes.steward(temporary.resolve("node"));
        id = folder.peerId(null);
        try (RunningNode node = TestNodes.start(folder)) {
            addBlocks(node.peer(), 100);
        }
        assertTrue(entries() >= 100);
    }

    private static void addBlocks(LivePeer peer, int count) {
        IntStream.range(0, count).forEach(i -> peer.command(new SessionCommand.Record(ArchivedChainIT.routine(i))));
        peer.lookWhenSynced(synced -> true).join();
    }

    private int entries() {
        return FileJournal.read(folder.journal()).size();
    }

    private static boolean compact(RunningNode node) {
        return node.journalCare().compact(node.peer());
    }

    private static String warnings(RunningNode node) {
        return new NodeAdmin(node).status().path("warnings").toString();
    }

    private void assertStartsWithItsMoney() {
        try (RunningNode node = TestNodes.start(folder)) {
            assertEquals("500", new V3Wallet(node).answer().path("free_credits").asText());
            assertEquals(List.of(id), node.look(Peer::members).listed());
            assertTrue(node.look(node.invariants()::check));
        }
    }

    private JournalCare care(FileJournal file, LongSupplier freeBytes) {
        return new JournalCare(file, this::self, 1_000, freeBytes, HostClock.system(), log);
    }

    private LivePeer.Self self() {
        return PeerSetup.self(folder, folder.identity(null, new SecureRandom()), NodeConfig.initial());
    }

    @Test
    void aFolderInThePlaceOfTheDraftIsNamed() throws IOException {
        Path draft = folder.root().resolve("journal.next");
        try (RunningNode node = TestNodes.start(folder)) {
            Files.createDirectories(draft.resolve("photos"));
            assertFalse(compact(node));
            assertTrue(
                    warnings(node).contains(draft + ": it is a folder that is not empty; move it away"),
                    warnings(node));
        }
        assertEquals(
                draft + ": cannot be opened: it is a folder that is not empty; move it away",
                assertThrows(JournalException.class, () -> FileJournal.open(folder.journal()))
                        .getMessage());
    }

    /** Moves the routine blocks to the archive. */
    private List<Block> archiveBlocks() {
        try (RunningNode node = TestNodes.start(folder)) {
            assertTrue(compact(node));
            return node.look(Peer::chain).history().toList();
        }
    }

    @Test
    void aBackupHoldsTheArchive() throws InterruptedException {
        List<Block> blocks = archiveBlocks();
        NodeBackup.write(folder, temporary.resolve("backup"), null, null);
        folder = new NodeFolder(temporary.resolve("restored"));
        NodeBackup.restore(temporary.resolve("backup"), folder, List.of(), null, null, null);

        Chain restored = self().past(FileJournal.read(folder.journal())).chain();
        assertEquals(blocks, restored.history().toList());
        assertTrue(restored.heldFrom(0).size() < 5);
    }

    @Test
    void aDamagedArchiveCostsNoMoneyAndIsReported() throws IOException {
        archiveBlocks();
        Path file = folder.root().resolve("archive/000000000000");
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);

        try (RunningNode node = TestNodes.start(folder)) {
            assertFalse(warnings(node).contains("missing or damaged"), "a start does not read it");
            assertEquals("500", new V3Wallet(node).answer().path("free_credits").asText());
            node.look(Peer::chain).history().forEach(block -> {});
            assertTrue(warnings(node).contains("the file with block 1 is missing or damaged"), warnings(node));
            assertTrue(compact(node));
            List<String> ofBackup = new ArrayList<>();
            NodeBackup.write(folder, temporary.resolve("backup"), null, null, ofBackup::add);
            assertTrue(ofBackup.get(0).startsWith("keep your older backups"));

            bytes[bytes.length / 2] ^= 1;
            Files.write(file, bytes);
            node.look(Peer::chain).history().forEach(block -> {});
            assertFalse(warnings(node).contains("missing or damaged"), warnings(node));
        }
    }

    @Test
    void aFullDiskIsAWarningUntilThereIsRoom() throws Exception {
        AtomicLong freeBytes = new AtomicLong(20 << 20);
        try (FileJournal file = FileJournal.open(folder.journal(), folder.synced());
                JournalCare care = care(file, freeBytes::get);
                LivePeer peer = LivePeer.start(
                        self(),
                        new LivePeer.Ports(
                                care.journal(),
                                null,
                                NoMachines.INSTANCE,
                                HostClock.system(),
                                new NodeEnd(NodeMetrics.rejections(new PrometheusRegistry()))),
                        new SessionBook())) {
            care.watch(peer);
            addBlocks(peer, 20);
            TestNodes.await(() -> care.failures() > 0);
            assertEquals(
                    List.of(
                            "the journal could not be compacted and is unchanged; the node will try again: the disk has 20 MiB free, and a compaction needs 33 MiB; free some space",
                            "the disk has only 20 MiB free, and the node stops when it is full; keep 512 MiB free for the journal and its compaction"),
                    care.warnings());

            freeBytes.set(1 << 30);
            TestNodes.await(() -> care.compactions() > 0);
            assertEquals(List.of(), care.warnings());
        }
        assertTrue(entries() < 50);
        assertStartsWithItsMoney();
    }

    @Test
    void aStoppedNodesJournalCanBeCompactedToo() throws IOException {
        try (FileJournal file = FileJournal.open(folder.journal(), folder.synced())) {
            care(file, () -> Long.MAX_VALUE).compactStopped();
        }
        assertTrue(entries() < 10);
        assertStartsWithItsMoney();
    }

    @Test
    void aBrokenInvariantIsReportedAndTheNodeGoesOn() throws Exception {
        try (RunningNode node = TestNodes.start(folder)) {
            assertTrue(node.look(node.invariants()::check));
            assertEquals(List.of(), brokenInMetrics(node));
        }
        try (DiskStore store = DiskStore.open(folder.root())) {
            Map<PeerId, Account> accounts = store.summary("ledger.accounts", Codec.PEER, Codec.of(Account.class));
            Account own = accounts.get(id);
            accounts.put(id, new Account(own.balance(), own.grantMicros() - 1, 0, null, 0, null, 0));
            store.commit();
        }

        try (RunningNode node = TestNodes.start(folder)) {
            TestNodes.await(() -> warnings(node).contains("ledger invariant money_adds_up is broken"));
            assertEquals(List.of("money_adds_up"), brokenInMetrics(node));
            assertTrue(compact(node));
            assertEquals(List.of("no peer is connected"), node.troubles());
        }
    }

    private static List<String> brokenInMetrics(RunningNode node) {
        GaugeSnapshot gauge = (GaugeSnapshot)
                node.metrics().scrape("omerta_ledger_invariant_broken"::equals).get(0);
        return gauge.getDataPoints().stream()
                .filter(point -> point.getValue() == 1)
                .map(point -> point.getLabels().get("invariant"))
                .toList();
    }
}
