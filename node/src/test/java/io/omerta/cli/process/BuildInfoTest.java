package io.omerta.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildInfoTest {
    private static final String COMMIT = "0123456789abcdef0123456789abcdef01234567";

    @Test
    void aCleanCommitIsTakenAsItIs() {
        assertEquals(new BuildInfo("1.0", COMMIT, false), BuildInfo.of("1.0", COMMIT));
    }

    @Test
    void aDirtyTreeIsTheCommitWithAFlag() {
        assertEquals(new BuildInfo("1.0", COMMIT, true), BuildInfo.of("1.0", COMMIT + "-dirty"));
    }

    @Test
    void whatIsNoCommitIsUnknown() {
        assertEquals("unknown", BuildInfo.of("1.0", "${omerta.commit}").commit());
    }

    @Test
    void aFolderThatIsNoWorkingTreeHasNoCommit(@TempDir Path folder) {
        assertEquals(Optional.empty(), BuildInfo.describe(folder));
    }

    /** Whoever edits a scenario while parts of a study run would otherwise have parts of two programs. */
    @Test
    void onlyItsSourcesMakeAnotherProgram(@TempDir Path folder) throws Exception {
        Path source = folder.resolve("node/src/main/java/A.java");
        Files.createDirectories(source.resolveSibling(""));
        Files.writeString(source, "class A {}");
        Files.writeString(folder.resolve("gossip.yaml"), "seed: 1");
        git(folder, "init", "--quiet");
        git(folder, "add", ".");
        git(folder, "-c", "user.name=a", "-c", "user.email=a@example.org", "commit", "--quiet", "--message=first");

        Files.writeString(folder.resolve("gossip.yaml"), "seed: 2");
        assertTrue(BuildInfo.describe(folder).orElseThrow().endsWith("-dirty"));
        assertFalse(BuildInfo.hasChangedSources(folder));

        Files.writeString(source, "class A { int b; }");
        assertTrue(BuildInfo.hasChangedSources(folder));
    }

    private static void git(Path folder, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("git", "-C", folder.toString()));
        command.addAll(List.of(arguments));
        assertEquals(0, new ProcessBuilder(command).inheritIO().start().waitFor());
    }

    @Test
    void theBuildWritesItsVersionIntoTheProgram() {
        assertNotEquals("unknown", BuildInfo.ofProcess().version());
        assertNotEquals("${project.version}", BuildInfo.ofProcess().version());
    }
}
