package io.omerta.node.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.database.CrashPoints;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.folder.MigrationFiles;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.service.StoredFolders;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.JournalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A kill, a power failure and a full disk at each write of an import and of the switch that follows it. {@code -Domerta.faults.stride=5}
 * takes each fifth.
 */
@Timeout(1_800)
class MigrationFaultsIT {
    private static final int STRIDE = Integer.getInteger("omerta.faults.stride", 1);

    /** Ann has an open rental and the terms of v2. Cat has a payment after her cut, and has fetched the base with release 0.5. */
    @ParameterizedTest
    @CsvSource({"ann, false", "cat, true"})
    void theNextStartCompletesTheImport(String name, boolean hasBase, @TempDir Path temporary) throws Exception {
        NodeFolder folder = prepare(temporary.toRealPath().resolve("faulty"), name, hasBase);
        NodeFolder undisturbed = prepare(temporary.resolve("undisturbed"), name, hasBase);
        List<String> old = entries(undisturbed.journal());
        run(undisturbed);
        assertEquals(old, entries(undisturbed.root().resolve("journal.v2")));
        CrashPoints.Check check = said -> {
            said.forEach(line -> assertTrue(line.matches("(?i)ended for now.*(space|disk).*"), line));
            run(folder);
            assertEquals(state(undisturbed), state(folder));
        };

        CrashPoints points =
                CrashPoints.record(folder.root(), Script.class, folder.root().toString());
        int states = points.checkStates(STRIDE, check);
        int full = points.checkFaults(CrashPoints.Fault.FULL_DISK, STRIDE, check);

        assertTrue(states >= 15 / STRIDE && full >= 10 / STRIDE, states + " states, " + full + " full disks");
    }

    private static NodeFolder prepare(Path root, String name, boolean hasBase) throws IOException {
        StoredFolders.unpack("release-0.5", root);
        Path folder = root.resolve("v2/" + name);
        for (String file : hasBase ? List.of("base", "terms") : List.<String>of()) {
            Files.copy(
                    root.resolve("migrated/" + name + "/" + file),
                    folder.resolve(file),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        return new NodeFolder(folder);
    }

    private static void run(NodeFolder folder) throws IOException {
        new FolderImport(folder, (char[]) null).run(warning -> {});
    }

    private static List<Object> state(NodeFolder folder) throws IOException {
        MigrationFiles files = new MigrationFiles(folder);
        return List.of(
                entries(folder.journal()),
                entries(files.formerJournal()),
                entries(folder.terms()),
                files.past(),
                bills(folder),
                files.hasSwitched()
                        ? List.of(files.carried().deals(), files.carried().trust())
                        : List.of());
    }

    private static List<String> bills(NodeFolder folder) throws IOException {
        List<String> bills = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder.root())) {
            for (Path file : files.filter(each -> each.toString().endsWith(".bill"))
                    .sorted()
                    .toList()) {
                bills.add(Files.readString(file));
            }
        }
        return bills;
    }

    private static List<String> entries(Path journal) {
        return FileJournal.read(journal).stream().map(HexFormat.of()::formatHex).toList();
    }

    /** The program that meets the faults. */
    public static final class Script {
        private Script() {}

        public static void main(String[] args) {
            try {
                run(new NodeFolder(Path.of(args[0])));
                return;
            } catch (NodeRefusedException e) {
                end(e.isPassing(), e);
            } catch (JournalException e) {
                end(e.isPassing(), e);
            } catch (IOException e) {
                end(FileTrouble.isPassing(e), e);
            }
            System.exit(1);
        }

        private static void end(boolean isPassing, Exception why) {
            CrashPoints.say("ended " + (isPassing ? "for now: " : "for good: ") + why.getMessage());
        }
    }
}
