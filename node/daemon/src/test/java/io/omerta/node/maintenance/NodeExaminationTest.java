package io.omerta.node.maintenance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.folder.NodeFolder;
import io.omerta.node.maintenance.NodeExamination.Finding;
import io.omerta.node.service.RunningNode;
import io.omerta.node.service.TestNodes;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.JournalException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What "omerta node doctor" finds; a full disk is tried with the packages. */
class NodeExaminationTest {
    @TempDir
    Path temporary;

    /** The only thing that is wrong with a folder, and what is said of it. */
    private static Finding trouble(NodeFolder folder) {
        List<Finding> troubles = NodeExamination.of(folder, null).stream()
                .filter(finding -> !finding.problem().isEmpty())
                .toList();
        assertEquals(1, troubles.size(), troubles.toString());
        return troubles.get(0);
    }

    private static void assertTrouble(String what, String problem, NodeFolder folder) {
        Finding found = trouble(folder);
        assertEquals(what, found.what());
        assertTrue(found.problem().contains(problem), found.problem());
    }

    @Test
    void nothingIsWrongWithANewNodeNorWithARunningOne() throws Exception {
        NodeFolder folder = TestNodes.made(temporary.resolve("node"));
        assertTrue(NodeExamination.of(folder, null).stream()
                .allMatch(finding -> finding.problem().isEmpty()));
        try (RunningNode running = TestNodes.start(folder)) {
            Files.writeString(folder.config(), "listen: {address: 127.0.0.1, port: " + running.port() + "}\n");
            assertTrue(NodeExamination.of(folder, null).stream()
                    .allMatch(finding -> finding.problem().isEmpty()));
        }
    }

    @Test
    void everyReasonForWhichANodeDoesNotStartIsFound() throws Exception {
        assertTrouble("folder", "omerta node create", new NodeFolder(temporary.resolve("nothing")));

        NodeFolder folder = TestNodes.made(temporary.resolve("node"));
        String config = Files.readString(folder.config());
        try (DatagramSocket other = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            Files.writeString(folder.config(), config.replace("port: 0", "port: " + other.getLocalPort()));
            assertTrouble("port", "another program uses the port", folder);
        }
        Files.writeString(folder.config(), config + "lissen: 1\n");
        assertTrouble("configuration", "omerta.yaml:", folder);
        Files.writeString(folder.config(), config);

        Files.writeString(folder.journal(), "OMTJRNL2 and something else");
        assertTrouble("journal", "damaged at byte 8", folder);
    }

    /** A node that lost its power while its journal grew: of three sectors only the last one was written. */
    private NodeFolder torn() throws Exception {
        NodeFolder folder = TestNodes.made(temporary.resolve("node"));
        TestNodes.start(folder).close();
        byte[] end = new byte[1_536];
        Arrays.fill(end, 1_024, end.length, (byte) 1);
        Files.write(folder.journal(), end, StandardOpenOption.APPEND);
        return folder;
    }

    @Test
    void aJournalThatAPowerFailureHasTornIsNoTrouble() throws Exception {
        NodeFolder folder = torn();
        long bytes = Files.size(folder.journal());
        assertEquals(
                List.of(),
                NodeExamination.of(folder, null).stream()
                        .filter(finding -> !finding.problem().isEmpty())
                        .toList());
        assertEquals(bytes, Files.size(folder.journal()));
        TestNodes.start(folder).close();
    }

    @Test
    void aNodeWithSuchAJournalHasABackup() throws Exception {
        assertTrue(NodeBackup.write(torn(), temporary.resolve("backup"), null, null) > 0);
    }

    @Test
    void aGapInWhatWasSyncedIsTrouble() throws Exception {
        NodeFolder folder = TestNodes.made(temporary.resolve("node"));
        try (FileJournal journal = FileJournal.open(folder.journal(), folder.synced())) {
            journal.append(new byte[2_000]);
            journal.sync();
        }
        byte[] damaged = Files.readAllBytes(folder.journal());
        Arrays.fill(damaged, 8, 512, (byte) 0);
        Files.write(folder.journal(), damaged);
        assertTrouble("journal", "damaged at byte 8", folder);
        assertThrows(JournalException.class, () -> FileJournal.open(folder.journal(), folder.synced()));
    }
}
