package io.omerta.node.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.folder.MigrationFiles;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.folder.TermsFile;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.maintenance.FolderHistory;
import io.omerta.node.maintenance.NodeBackup;
import io.omerta.node.maintenance.NodeExamination;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.service.StoredFolders;
import io.omerta.node.service.TestNodes;
import io.omerta.node.store.FileJournal;
import io.omerta.node.wallet.PastMoney;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens to Cat's stored folder of protocol v2 before, and instead of, its import. */
@Timeout(180)
class FolderImportIT {
    private Path root;
    private NodeFolder folder;

    @BeforeEach
    void unpack(@TempDir Path temporary) throws IOException {
        StoredFolders.unpack("release-0.5", temporary);
        root = temporary;
        folder = new NodeFolder(root.resolve("v2/cat"));
        TestNodes.configure(folder);
    }

    @Test
    void doctorAndBackupLeaveItAsItIsAndARestoreImportsTheBackup() throws IOException {
        SortedMap<String, String> before = files();

        assertEquals("USED this folder is of an earlier release; the next start imports it", importFinding());
        NodeBackup.write(folder, root.resolve("backup"), null, null);
        assertTrue(assertThrows(NodeRefusedException.class, () -> FolderHistory.read(folder))
                .getMessage()
                .contains("imports it"));
        assertEquals(before, files());

        NodeFolder restored = new NodeFolder(root.resolve("restored"));
        NodeBackup.restore(root.resolve("backup"), restored, List.of(), null, null, null);
        PastMoney past = new MigrationFiles(restored).past().orElseThrow();
        assertEquals(37_105_000, past.balance().freeMicros());
        assertEquals(5, past.payments().size());
        assertTrue(restored.isCopy());
        assertEquals(4, new MigrationFiles(restored).audits().size());
    }

    @ParameterizedTest(name = "with a valid checksum: {0}")
    @ValueSource(booleans = {false, true})
    void aDamagedJournalIsNamedAndLeftUntouchedAndItsKeysCanBeRestored(boolean isEntry) throws IOException {
        if (isEntry) {
            try (FileJournal journal = FileJournal.open(folder.journal(), folder.synced())) {
                journal.append(new byte[] {5, -1, -1});
                journal.sync();
            }
        } else {
            byte[] bytes = Files.readAllBytes(folder.journal());
            bytes[bytes.length / 2] ^= 1;
            Files.write(folder.journal(), bytes);
        }
        SortedMap<String, String> before = files();

        String refusal = assertThrows(NodeRefusedException.class, () -> TestNodes.start(folder))
                .getMessage();

        assertTrue(
                refusal.startsWith(folder.journal() + ": ") && refusal.contains("omerta node restore " + folder.root()),
                refusal);
        assertEquals("REFUSED " + refusal, importFinding());
        assertEquals(before, files());
        NodeFolder restored = new NodeFolder(root.resolve("restored"));
        NodeBackup.restore(folder.root(), restored, List.of(new BootstrapPeer("", "127.0.0.1", 9)), null, null, null);
        assertEquals(
                folder.peerId(null),
                new MigrationFiles(restored).past().orElseThrow().owner());
    }

    @Test
    void earlierReleasesAreKeptOutUntilOlderFilesAreCopiedOverIt() throws IOException {
        FolderImport steps = new FolderImport(folder, (char[]) null);
        steps.run(warning -> {});
        assertFalse(TermsFile.isOfEarlierProtocol(folder.terms()) || steps.isDue() || folder.isCopy());
        Optional<PastMoney> past = new MigrationFiles(folder).past();

        StoredFolders.unpack("release-0.5", root);
        assertTrue(steps.isDue());
        steps.run(warning -> {});

        assertEquals(past, new MigrationFiles(folder).past());
        assertTrue(folder.isCopy() && Files.exists(folder.root().resolve("journal.v2.earlier")));
    }

    @Test
    void aDamagedOldJournalDoesNotStopAFolderThatHasSwitched() throws IOException {
        NodeFolder switched = new NodeFolder(root.resolve("migrated/cat"));
        Files.writeString(
                new MigrationFiles(switched).formerJournal(), "something else, which is long enough for a mark");
        List<String> warnings = new ArrayList<>();

        new FolderImport(switched, (char[]) null).run(warnings::add);

        assertTrue(warnings.get(0).startsWith("payments from before the base are not shown"), warnings::toString);
        assertFalse(switched.networkTerms().awaitsBase());
    }

    /** Neighbours of release 0.5 compare them. */
    @ParameterizedTest
    @ValueSource(strings = {"v3/cat", "migrated/cat"})
    void termsAreWrittenAsRelease05WroteThem(String name) {
        NodeFolder stored = new NodeFolder(root.resolve(name));

        assertTrue(TermsFile.holds(stored.terms(), stored.networkTerms()));
    }

    private String importFinding() {
        return NodeExamination.of(folder, null).stream()
                .filter(finding -> finding.what().equals("import"))
                .map(finding -> finding.verdict() + " " + finding.problem())
                .findAny()
                .orElseThrow();
    }

    private SortedMap<String, String> files() throws IOException {
        SortedMap<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder.root())) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(file.toString(), HexFormat.of().formatHex(Files.readAllBytes(file)));
            }
        }
        return files;
    }
}
