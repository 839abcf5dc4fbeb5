package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.database.CrashPoints;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.JournalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A kill, a power failure and a full disk at each write of an import and of the switch that follows it. {@code -Domerta.faults.stride=5}
 * takes each fifth.
 */
@Timeout(1_800)
class MigrationFaultsIT {
    private static final int STRIDE = Integer.getInteger("omerta.faults.stride", 1);

    @Test
    void theNextStartCompletesTheImport(@TempDir Path temporary) throws Exception {
        NodeFolder folder = prepare(temporary.toRealPath().resolve("faulty"));
        NodeFolder undisturbed = prepare(temporary.resolve("undisturbed"));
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

    /** Cat of release 0.5 has a payment after her cut, and has fetched the base. */
    private static NodeFolder prepare(Path root) throws IOException {
        StoredFolders.unpack("release-0.5", root);
        for (String file : List.of("base", "terms")) {
            Files.copy(
                    root.resolve("migrated/cat/" + file),
                    root.resolve("v2/cat/" + file),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        return new NodeFolder(root.resolve("v2/cat"));
    }

    private static void run(NodeFolder folder) throws IOException {
        new FolderImport(folder, (char[]) null).run(warning -> {});
    }

    private static List<Object> state(NodeFolder folder) {
        MigrationFiles files = new MigrationFiles(folder);
        return List.of(
                entries(folder.journal()),
                entries(files.formerJournal()),
                entries(folder.terms()),
                files.past(),
                files.carried().deals(),
                files.carried().trust());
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
