package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.omerta.node.config.ConfigKey.LogFormat;
import io.omerta.node.config.ConfigKey.LogLevel;
import io.omerta.node.config.InvalidConfigException;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.database.DiskStore;
import io.omerta.node.database.StoreFolders;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.HostClock;
import io.omerta.node.maintenance.FolderHistory;
import io.omerta.node.maintenance.NodeExamination;
import io.omerta.node.maintenance.NodeExamination.Finding;
import io.omerta.node.maintenance.NodeExamination.Verdict;
import io.omerta.node.ops.EventLog;
import io.omerta.node.ops.NodeRefusedException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code doctor} says of a folder what {@code start} then does with it. */
@Timeout(600)
class DoctorAndStartIT {
    private enum Mishap {
        HALVED,
        EMPTIED,
        OVERWRITTEN,
        REMOVED;

        void befall(Path file) throws IOException {
            byte[] bytes = Files.readAllBytes(file);
            switch (this) {
                case HALVED -> Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
                case EMPTIED -> Files.write(file, new byte[0]);
                case OVERWRITTEN -> Files.write(file, "größer als 8\n".getBytes(StandardCharsets.ISO_8859_1));
                case REMOVED -> Files.delete(file);
            }
        }
    }

    @TempDir
    Path root;

    private final Set<Verdict> seen = EnumSet.noneOf(Verdict.class);
    private final List<String> disagreements = new ArrayList<>();

    @Test
    void bothAgreeWhicheverFileOfAMemberIsHurt() throws Exception {
        try (V3Network net = new V3Network(root)) {
            RunningNode ann = net.create("ann");
            net.admitted("bob").ledger().pay(ann.peerId(), 1_000);
        }
        Path bob = root.resolve("bob");
        Files.writeString(bob.resolve("grant"), "320\n");
        List<String> names;
        try (Stream<Path> files = Files.list(bob)) {
            names = files.filter(Files::isRegularFile)
                    .map(file -> file.getFileName().toString())
                    .sorted()
                    .toList();
        }
        assertTrue(names.containsAll(List.of("steward", "bootstrap", "journal", "origin")), names::toString);

        for (String name : names) {
            for (Mishap mishap : mishapsOf(name)) {
                NodeFolder folder = asOriginal(bob);
                mishap.befall(folder.root().resolve(name));
                compare(folder, name + " " + mishap);
            }
        }
        NodeFolder mixed = asOriginal(bob);
        new StoreFolders(mixed.root()).removeAll();
        copy(DiskStore.folderIn(root.resolve("ann")), DiskStore.folderIn(mixed.root()));
        Files.copy(DiskStore.markIn(root.resolve("ann")), DiskStore.markIn(mixed.root()));
        assertEquals(Verdict.LOST, compare(mixed, "the history of another node"));

        assertEquals(List.of(), disagreements);
        assertEquals(EnumSet.allOf(Verdict.class), seen);
    }

    private static Set<Mishap> mishapsOf(String name) {
        return switch (name) {
            // What is left of a configuration may listen on the default ports.
            case "omerta.yaml" -> EnumSet.of(Mishap.OVERWRITTEN);
            case "journal", "origin" -> EnumSet.allOf(Mishap.class);
            case "journal.history" -> EnumSet.of(Mishap.REMOVED);
            case "grant" -> EnumSet.of(Mishap.EMPTIED);
            default -> EnumSet.of(Mishap.HALVED);
        };
    }

    @Test
    void bothAgreeOnTheFoldersOfTheLastRelease() throws Exception {
        StoredFolders.unpack("release-0.5", root);
        TestNodes.configure(new NodeFolder(root.resolve("v3/ann")));
        assertEquals(Verdict.USED, compare(asOriginal(root.resolve("v3/ann")), "v3"));
        Path migrated = root.resolve("migrated/ann");
        TestNodes.configure(new NodeFolder(migrated));
        assertEquals(Verdict.USED, compare(asOriginal(migrated), "migrated"));
        TestNodes.configure(new NodeFolder(root.resolve("v2/ann")));
        for (String kind : List.of("v2", "v3", "migrated")) {
            NodeFolder mixed = asOriginal(root.resolve(kind + "/ann"));
            Files.write(mixed.journal(), Files.readAllBytes(root.resolve(kind + "/bob/journal")));
            assertTrue(worst(mixed).problem().contains("this is the journal of the node "), kind);
            assertEquals(Verdict.REFUSED, compare(mixed, "the journal of another node of " + kind));
        }
        for (String name : List.of("base", "carried")) {
            NodeFolder folder = asOriginal(migrated);
            Mishap.HALVED.befall(folder.root().resolve(name));
            assertEquals(Verdict.REFUSED, compare(folder, name));
        }
        assertEquals(List.of(), disagreements);
    }

    @Test
    void aFolderWithAnEmojiKeepsItsHistoryAndIsRepairedLikeAnyOther() throws Exception {
        assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")), "file names are not in UTF-8");
        NodeFolder folder = TestNodes.steward(root.resolve("📁 Omerta"));
        for (int run = 0; run < 2; run++) {
            assertEquals(Verdict.USED, compare(folder, "run " + run));
        }
        Files.delete(DiskStore.folderIn(folder.root()).resolve("CURRENT"));
        assertTrue(worst(folder).problem().contains(DiskStore.folderIn(folder.root()) + "/CURRENT"));
        assertEquals(Verdict.LOST, compare(folder, "damaged"));

        assertEquals(List.of(), disagreements);
        try (FolderHistory history = FolderHistory.read(folder)) {
            ByteArrayOutputStream json = new ByteArrayOutputStream();
            history.writeJson(json, () -> {});
            assertTrue(json.toString(StandardCharsets.UTF_8).contains("admission"));
        }
        try (DiskStore store = DiskStore.open(folder.root())) {
            store.copyTo(Files.createDirectory(folder.root().resolve("copy")));
        }
        assertTrue(DiskStore.existsIn(folder.root().resolve("copy")));
        assertFalse(Files.exists(new StoreFolders(folder.root()).old()));
    }

    /** A copy that takes itself for the folder in which the node last ran. */
    private NodeFolder asOriginal(Path original) throws IOException {
        NodeFolder folder = new NodeFolder(root.resolve("case"));
        StoreFolders.remove(folder.root());
        copy(original, folder.root());
        // The stored members are not there, and their addresses are not this test's.
        if (Files.exists(original.resolveSibling("shown"))) {
            Files.deleteIfExists(folder.peers());
            Files.deleteIfExists(folder.bootstrap());
        }
        folder.origin().settleWithHistory();
        return folder;
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private static Finding worst(NodeFolder folder) {
        return NodeExamination.of(folder, null).stream()
                .max(Comparator.comparing(Finding::verdict))
                .orElseThrow();
    }

    /** Returns the verdict of {@code doctor}. */
    private Verdict compare(NodeFolder folder, String what) {
        Finding said = worst(folder);
        String expected = switch (said.verdict()) {
            case USED -> "runs";
            case COPIED, LOST -> "runs as a restored node";
            case REFUSED -> said.problem();
        };
        String done = start(folder);
        if (!done.equals(expected)) {
            disagreements.add(what + ": doctor says " + said + ", and start: " + done + "\n");
        }
        seen.add(said.verdict());
        return said.verdict();
    }

    private static String start(NodeFolder folder) {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        EventLog log =
                new EventLog(new PrintStream(lines, true, StandardCharsets.UTF_8), LogLevel.WARN, LogFormat.TEXT);
        try {
            NodeConfig config = NodeConfig.read(folder.config());
            RunningNode.start(new RunningNode.Start(folder, config, null, HostClock.system(), log))
                    .close();
        } catch (NodeRefusedException | InvalidConfigException e) {
            return e.getMessage();
        }
        String logged = lines.toString(StandardCharsets.UTF_8);
        return logged.contains("copied or restored") || logged.contains("history was damaged")
                ? "runs as a restored node"
                : "runs";
    }
}
