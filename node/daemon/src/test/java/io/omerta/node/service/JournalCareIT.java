package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.host.HostClock;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.ops.EventLog;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.peer.NoMachines;
import io.omerta.node.peer.SessionBook;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.JournalException;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Word;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.peer.JournalThinning;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.ProtocolV2;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.wire.Hash;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class JournalCareIT {
    private static final long GRANT = 500_000_000;

    @TempDir
    private Path temporary;

    private final EventLog log = new EventLog(
            new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8),
            ConfigKey.LogLevel.ERROR,
            ConfigKey.LogFormat.TEXT);
    private NodeFolder folder;
    private PeerId id;

    /** A founder whose ledger has a hundred entries that one can replace. */
    @BeforeEach
    void found() throws IOException {
        folder = new NodeFolder(temporary.resolve("node"));
        Signer signer = folder.create(new NetworkKey(new byte[NetworkKey.BYTES]), null, new SecureRandom());
        id = signer.peerId();
        folder.found(
                Chain.begin(System.currentTimeMillis(), signer, new Sha256Hasher()),
                NetworkTerms.founded(Map.of(id, GRANT)));
        TestNodes.configure(folder, "0");
        try (RunningNode node = TestNodes.start(folder)) {
            IntStream.range(0, 50).forEach(i -> node.peer().trust(PeerId.of(new byte[PeerId.BYTES]), 1_000_000));
        }
    }

    private static MoneyNode money(Peer peer) {
        return ProtocolV2.money(peer).orElseThrow();
    }

    private int ledgerEntries() {
        return JournalThinning.ledgerOf(FileJournal.read(folder.journal())).size();
    }

    private static boolean compact(RunningNode node) {
        return node.journalCare().compact(node.peer(), node.invariants()::check);
    }

    private static String warnings(RunningNode node) {
        return new NodeAdmin(node).status().path("warnings").toString();
    }

    /** Changes the ledger without a journal entry, as a defect would. */
    private static void corrupt(RunningNode node, Consumer<Books> change) {
        node.look(peer -> {
            change.accept(money(peer).books());
            return true;
        });
    }

    private void assertStartsWithItsMoney() {
        try (RunningNode node = TestNodes.start(folder)) {
            assertEquals(
                    "500", new NodeMoney(node).wallet().path("free_credits").asText());
            assertEquals(1, node.look(peer -> money(peer).jurors()).size());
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
    void theActingPeerTakesOverTheLedgerThatWasReplayedForListening() throws Exception {
        TestNodes.configure(folder, "100 ms");
        try (RunningNode node = TestNodes.start(folder)) {
            MoneyNode listening = node.look(JournalCareIT::money);
            assertTrue(node.peer().listening().isPresent());
            NodeFolder other = TestNodes.made(temporary.resolve("neighbour"), "0");
            other.introduce(List.of(TestNodes.address(node)));
            try (RunningNode neighbour = TestNodes.start(other)) {
                TestNodes.await(() -> node.look(peer -> node.peer().listening().isEmpty()));
                assertSame(listening, node.look(JournalCareIT::money));
                assertTrue(node.peer().trust(neighbour.peerId(), 1_000_000));
            }
        }
        try (RunningNode node = TestNodes.start(folder)) {
            assertEquals(2, node.look(peer -> money(peer).jurors()).size());
        }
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

    /** Adds routine blocks, and archives them. */
    private List<Block> archiveBlocks() {
        try (RunningNode node = TestNodes.start(folder)) {
            IntStream.range(0, 20)
                    .forEach(i -> node.peer().command(new SessionCommand.Record(ArchivedChainIT.routine(i))));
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
            assertEquals(
                    "500", new NodeMoney(node).wallet().path("free_credits").asText());
            assertTrue(warnings(node).contains("the file with block 1 is missing or damaged"), warnings(node));
            assertTrue(compact(node));
            List<String> ofBackup = new ArrayList<>();
            NodeBackup.write(folder, temporary.resolve("backup"), null, null, ofBackup::add);
            assertTrue(ofBackup.get(0).startsWith("keep your older backups"));

            bytes[bytes.length / 2] ^= 1;
            Files.write(file, bytes);
            assertFalse(new NodeMoney(node).wallet().has("history"));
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
            care.watch(peer, sound -> true);
            IntStream.range(0, 20).forEach(i -> peer.trust(PeerId.of(new byte[PeerId.BYTES]), 1_000_000));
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
        assertTrue(ledgerEntries() < 50);
        assertStartsWithItsMoney();
    }

    @Test
    void aStoppedNodesJournalCanBeCompactedToo() throws IOException {
        try (FileJournal file = FileJournal.open(folder.journal(), folder.synced())) {
            care(file, () -> Long.MAX_VALUE).compactStopped();
        }
        assertTrue(ledgerEntries() < 10);
        assertStartsWithItsMoney();
    }

    @Test
    void aCheckpointWithOtherBalancesReplacesNoHistory() {
        try (RunningNode node = TestNodes.start(folder)) {
            // A confirmed lock without its statement is missing from the checkpoint.
            long now = node.peer().nowMillis() / 1_000;
            NodeIdentity own = self().identity();
            MoneyLock lock = new StatementReader(own.hasher(), own.verifier())
                    .lock(new StatementWriter(own.signer(), own.hasher())
                            .lock(
                                    null,
                                    PeerId.of(new byte[PeerId.BYTES]),
                                    7_000_000,
                                    7_000_000,
                                    now,
                                    now + 18_000,
                                    List.of(),
                                    now + 86_400,
                                    List.of(),
                                    Hash.ofWords(0, 0, 0, 1)));
            corrupt(node, books -> {
                books.hear(lock, List.of(), now);
                books.adopt(lock.id(), new Word(0, lock.amountMicros()));
            });

            assertTrue(compact(node));
            assertTrue(warnings(node).contains("would have 500000000 micro-credits"), warnings(node));
        }
        assertTrue(ledgerEntries() >= 50);
        assertStartsWithItsMoney();
    }

    @Test
    void aBrokenInvariantIsReportedAndTheNodeGoesOnWithoutStoringIt() throws Exception {
        try (RunningNode node = TestNodes.start(folder)) {
            AutoCloseable often = node.invariants().watch(node.peer(), Duration.ofMillis(20));
            assertEquals(List.of(), brokenInMetrics(node));
            corrupt(node, books -> books.correct(id, Long.MAX_VALUE));

            TestNodes.await(() -> warnings(node).contains("ledger invariant money_adds_up is broken"));
            often.close();
            assertEquals(List.of("money_adds_up"), brokenInMetrics(node));
            assertTrue(compact(node));
            assertEquals(List.of("no peer is connected"), node.troubles());
        }
        assertStartsWithItsMoney();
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
