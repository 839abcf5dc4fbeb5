package io.omerta.node.service;

import static io.omerta.node.service.V3Network.GRANT_MICROS;
import static io.omerta.node.service.V3Network.digest;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.account.V3Restore;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.database.DiskStore;
import io.omerta.node.database.StoreFolders;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.ledger.NodeHistory;
import io.omerta.node.ledger.PeerSetup;
import io.omerta.node.maintenance.FolderHistory;
import io.omerta.node.maintenance.HistoryRepair;
import io.omerta.node.maintenance.NodeExamination;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.v3.ledger.Account;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A steward whose history is damaged while it is stopped. Its statements lie partly in sorted files, and partly in the log. */
@Timeout(600)
class DamagedHistoryIT {
    private enum Damage {
        CUT_LOG,
        CUT_TABLE,
        CHANGED_LOG,
        CHANGED_TABLE,
        NO_LOG,
        NO_TABLE,
        NO_FOLDER,
        NO_FOLDER_OR_MARK,
        CUT_MANIFEST,
        NO_POINTER;

        boolean keepsStatements() {
            return this == CUT_MANIFEST || this == NO_POINTER;
        }
    }

    @TempDir
    Path root;

    private V3Network net;
    private RunningNode ann;
    private RunningNode bob;
    private NodeFolder folder;
    private long paidMicros;

    @BeforeEach
    void found() throws Exception {
        net = new V3Network(root);
        ann = net.create("ann");
        bob = net.admitted("bob");
        folder = net.folder("ann");
    }

    @AfterEach
    void stop() {
        net.close();
    }

    private void payAndStop() throws Exception {
        for (int run = 0; run < 2; run++) {
            ann = run == 0 ? ann : net.start("ann");
            for (int i = 0; i < 3; i++) {
                ann.ledger().pay(bob.peerId(), 1_000);
                paidMicros += 1_000;
            }
            TestNodes.await(() -> digest(ann).equals(digest(bob)));
            net.stop(ann);
        }
    }

    private Path largest(String part) throws IOException {
        try (Stream<Path> files = Files.list(DiskStore.folderIn(folder.root()))) {
            return files.filter(file -> file.getFileName().toString().contains(part))
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
        }
    }

    private void apply(Damage damage) throws IOException {
        Path file = largest(
                switch (damage) {
                    case CUT_LOG, CHANGED_LOG, NO_LOG -> ".log";
                    case CUT_TABLE, CHANGED_TABLE, NO_TABLE -> ".sst";
                    case CUT_MANIFEST -> "MANIFEST";
                    case NO_POINTER, NO_FOLDER, NO_FOLDER_OR_MARK -> "CURRENT";
                });
        byte[] bytes = Files.readAllBytes(file);
        switch (damage) {
            case CUT_LOG, CUT_TABLE, CUT_MANIFEST -> Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
            case CHANGED_LOG, CHANGED_TABLE -> {
                bytes[bytes.length / 3] ^= 4;
                Files.write(file, bytes);
            }
            case NO_LOG, NO_TABLE, NO_POINTER -> Files.delete(file);
            case NO_FOLDER -> StoreFolders.remove(file.getParent());
            case NO_FOLDER_OR_MARK -> new StoreFolders(folder.root()).removeAll();
        }
    }

    private String finding(String what) {
        List<NodeExamination.Finding> findings =
                NodeExamination.of(folder, null, what.equals("ledger") ? step -> {} : null);
        return findings.stream()
                .filter(finding -> finding.what().equals(what))
                .findFirst()
                .orElseThrow(() -> new AssertionError(findings))
                .problem();
    }

    private List<String> warnings(String words) {
        return net.warnings(ann, words);
    }

    @Test
    void eachDamageIsSaidOnceAndTheHistoryComesBackFromANeighbour() throws Exception {
        for (Damage damage : Damage.values()) {
            payAndStop();
            net.stop(bob);
            assertEquals("", finding("history"));
            apply(damage);
            assertTrue(finding("history").contains("the history is damaged"), damage + ": " + finding("history"));
            if (damage == Damage.CHANGED_TABLE) {
                // A start does not read every block.
                assertTrue(HistoryRepair.run(folder, false).orElseThrow().startsWith("history: damaged"));
            }

            ann = net.start("ann");

            assertEquals(1, warnings("the history was damaged").size(), damage.name());
            assertEquals(1, warnings("this steward was restored").size(), damage.name());
            if (damage.keepsStatements()) {
                assertEquals(GRANT_MICROS + paidMicros, net.balanceMicros(ann, bob.peerId()), damage.name());
            }
            bob = net.start("bob");
            net.awaitBalance(ann, bob.peerId(), GRANT_MICROS + paidMicros);
            TestNodes.await(() -> warnings("restored").isEmpty());
            StoreFolders.remove(new StoreFolders(folder.root()).damaged());
            assertEquals(List.of(), warnings("damaged"));
        }
        assertEquals("", finding("ledger"));
    }

    private boolean wasPaidBefore(RunningNode payer, PeerId payee, String id) throws IOException {
        return net.ask(payer, "pay", "peer", payee.toHex(), "amount", "1", "id", id)
                .path("paid_before")
                .asBoolean();
    }

    @Test
    void aPaymentIsNotRepeatedAfterTheDatabaseHasLostItsManifest() throws Exception {
        assertFalse(wasPaidBefore(ann, bob.peerId(), "in a table"));
        net.stop(ann);
        ann = net.start("ann");
        assertFalse(wasPaidBefore(ann, bob.peerId(), "in the log"));
        net.stop(ann);
        Files.delete(largest("MANIFEST"));

        ann = net.start("ann");

        assertTrue(wasPaidBefore(ann, bob.peerId(), "in a table"));
        assertTrue(wasPaidBefore(ann, bob.peerId(), "in the log"));
    }

    @Test
    void aDamagedLogIsKeptAsItWasFound() throws Exception {
        payAndStop();
        apply(Damage.CHANGED_LOG);
        Path log = largest(".log");
        byte[] found = Files.readAllBytes(log);

        ann = net.start("ann");

        Path kept = new StoreFolders(folder.root()).damaged().resolve(log.getFileName());
        assertArrayEquals(found, Files.readAllBytes(kept));
    }

    @Test
    void aWrongBalanceIsFoundAndRecomputedWithoutSigningAnything() throws Exception {
        payAndStop();
        Hash digest = digest(bob);
        net.stop(bob);
        try (DiskStore store = DiskStore.open(folder.root())) {
            Map<PeerId, Account> accounts = store.summary("ledger.accounts", Codec.PEER, Codec.of(Account.class));
            accounts.put(ann.peerId(), accounts.get(bob.peerId()));
            store.commit();
        }

        assertTrue(finding("ledger").contains("the stored account " + ann.peerId() + " differs"), finding("ledger"));
        assertEquals("history: intact", HistoryRepair.run(folder, false).orElseThrow());
        for (boolean recomputes : List.of(true, false)) {
            String said = HistoryRepair.run(folder, recomputes).orElseThrow();
            assertTrue(
                    said.startsWith("history: ") && said.contains("from the statements") && !said.contains("damaged"),
                    said);
        }
        assertTrue(assertThrows(NodeRefusedException.class, () -> FolderHistory.read(folder))
                .getMessage()
                .contains("not rebuilt yet"));
        ann = net.start("ann");
        assertEquals(List.of(), warnings("damaged"));

        assertEquals(digest, digest(ann));
        assertEquals("", finding("ledger"));
        assertThrows(NodeRefusedException.class, () -> HistoryRepair.run(folder, true));
    }

    @Test
    void aDownloadShowsItsProgressAndGoesOnAfterACrash() throws Exception {
        net.stop(bob);
        net.stop(ann);
        LongHistory.write(folder, 3_000, true, made -> {});
        ann = net.start("ann");
        bob = net.start("bob");
        V3Restore restore = new V3Restore(bob);
        while (restore.warnings().stream().noneMatch(text -> text.contains("statements so far, up to 2"))) {
            assertFalse(digest(ann).equals(digest(bob)), "the download has ended unseen");
        }
        net.halt(bob);
        net.stop(ann);

        bob = net.start("bob");
        AtomicInteger kept = new AtomicInteger();
        bob.ledger().read(ledger -> {
            ledger.node().archive().forEach(statement -> kept.incrementAndGet());
            return true;
        });
        ann = net.start("ann");

        assertTrue(kept.get() >= 500, kept + " statements");
        TestNodes.await(() -> digest(ann).equals(digest(bob)));
    }

    @Test
    void theHistoryOfAnotherNodeIsNotTakenForTheOwn() throws Exception {
        assertFalse(wasPaidBefore(bob, ann.peerId(), "rent"));
        paidMicros -= 1_001_000; // with the fee
        payAndStop();
        net.stop(bob);
        new StoreFolders(folder.root()).removeAll();
        Files.move(DiskStore.folderIn(net.folder("bob").root()), DiskStore.folderIn(folder.root()));

        ann = net.start("ann");

        assertFalse(warnings("it is that of another node or network").isEmpty());
        assertEquals(GRANT_MICROS + paidMicros, net.balanceMicros(ann, bob.peerId()));
        assertFalse(wasPaidBefore(ann, bob.peerId(), "rent"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "journal.history history/*.log",
                "journal journal.synced",
                "journal journal.synced peers history/CURRENT",
                "journal journal.synced history journal.history",
                "origin history journal.history"
            })
    void aStewardThatHasLostAFileWithItsMarkCountsAsRestored(String lost) throws Exception {
        // The history can give the journal its last entry again, so it needs two.
        ann.command(new SessionCommand.Record(ArchivedChainIT.routine(0)).toInput());
        payAndStop();
        net.stop(bob);
        for (String name : lost.split(" ", -1)) {
            StoreFolders.remove(
                    name.endsWith(".log") ? largest(".log") : folder.root().resolve(name));
        }

        assertEquals(lost.startsWith("journal "), finding("journal").contains("it is missing"));
        ann = net.start("ann");

        assertEquals(1, warnings("this steward was restored").size(), warnings("")::toString);
    }

    @Test
    void twoChecksAtOnceBothFindTheLedgerRight() throws Exception {
        net.stop(ann);
        LongHistory.write(folder, 600, true, made -> {});

        CompletableFuture<String> other = CompletableFuture.supplyAsync(() -> finding("ledger"));

        assertEquals("", finding("ledger"));
        assertEquals("", other.join());
    }

    @Test
    void aCheckThatCouldFillTheDiskDoesNotBegin() {
        NodeHistory history =
                new NodeHistory(folder, PeerSetup.self(folder, ann.identity(), NodeConfig.read(folder.config())));

        String why = assertThrows(
                        NodeRefusedException.class,
                        () -> history.recompute(() -> NodeFolder.DISK_BYTES_MIN, 0, step -> {}))
                .getMessage();

        assertTrue(why.contains("needs 17 MiB free") && why.contains("has 16 MiB"), why);
    }
}
