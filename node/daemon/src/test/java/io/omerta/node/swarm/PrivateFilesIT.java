package io.omerta.node.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrivateFilesIT {
    @TempDir
    Path folder;

    @TempDir
    Path elsewhere;

    private List<String> leftOut = List.of();

    private void write(String... names) throws IOException {
        for (String name : names) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), name);
        }
    }

    private void repository(String name, String ignored) throws Exception {
        assertEquals(
                0,
                new ProcessBuilder("git", "init", "-q", folder.resolve(name).toString())
                        .start()
                        .waitFor());
        Files.writeString(folder.resolve(name).resolve(".gitignore"), ignored + "\n.gitignore\n");
    }

    private List<String> sent(String... inputs) throws IOException {
        InputArchive.Packed packed =
                InputArchive.write(elsewhere.resolve("tar"), folder, List.of(inputs), List.of(), List.of());
        leftOut = packed.leftOut().names();
        Path real = folder.toRealPath();
        return packed.files().stream()
                .map(file -> real.relativize(file).toString())
                .toList();
    }

    @Test
    void privateNamesStayAtAnyDepthUnlessTheyAreNamed() throws IOException {
        write(".env", ".envrc.md", ".git/config", "a/.env.local", "a/work");

        assertEquals(List.of(".envrc.md", "a/work"), sent("."));
        assertEquals(List.of(".env", ".git", "a/.env.local"), leftOut);

        assertEquals(List.of(".env", ".envrc.md", ".git/config", "a/work"), sent(".", ".env", ".git"));
        assertEquals(List.of("a/.env.local"), leftOut);
    }

    @Test
    void aNodesFolderStaysWhetherItIsFoundOrNamed() throws IOException {
        write("node/identity.key", "node/omerta.yaml", "work");

        assertEquals(List.of("work"), sent("."));
        assertEquals(List.of(), sent("node"));
    }

    @Test
    void eachRepositoryInAFolderKeepsWhatItIgnores() throws Exception {
        repository("one", "*.pem");
        write("one/src/key.pem", "one/src/work", "two/public.pem");

        assertEquals(List.of("one/src/work", "two/public.pem"), sent("."));
        assertEquals(List.of("one/src/work"), sent("one/src"));
        assertEquals(List.of("one/src/key.pem"), leftOut);
    }

    @ParameterizedTest
    @ValueSource(strings = {"data", "data/", "/data/*"})
    void anIgnoredFolderGoesIfItIsNamed(String pattern) throws Exception {
        repository(".", pattern);
        write("data/a", "data/deep/b", "data/.env", "work");

        assertEquals(List.of("work"), sent("."));
        assertEquals(List.of("data/a", "data/deep/b", "work"), sent(".", "data"));
        assertEquals(List.of("data/a", "data/deep/b", "work"), sent("data", "."));
    }

    @Test
    void aRepositoryThatListsWhatItKeepsStillIgnoresTheRestOfANamedFolder() throws Exception {
        repository(".", "*\n!*/\n!*.py");
        write("src/key", "src/work.py");

        assertEquals(List.of("src/work.py"), sent("src"));
    }

    @Test
    void theFolderOfARealRepositoryGoesIfItIsNamed() throws Exception {
        repository(".", "key");
        write("key", "work", ".git/hooks/check");

        assertTrue(sent(".", ".git").containsAll(List.of(".git/HEAD", ".git/hooks/check", "work")));
        assertEquals(List.of(".gitignore", "key"), leftOut);
        assertTrue(sent(".git/hooks").contains(".git/hooks/check"));
    }

    @ParameterizedTest
    @ValueSource(strings = {".gitignore", "deep/.gitignore", ".git/info/exclude"})
    void nothingIsSentIfGitCannotTellWhatItIgnores(String rules) throws Exception {
        repository(".", "key");
        write("deep/key", ".git/index", ".git/info/exclude");
        Files.move(folder.resolve(".gitignore"), folder.resolve(rules), StandardCopyOption.REPLACE_EXISTING);

        String refusal =
                assertThrows(IllegalArgumentException.class, () -> sent(".")).getMessage();
        assertTrue(refusal.contains("git cannot tell"), refusal);
    }

    @Test
    void aCheckpointKeepsAllThatItsTaskHasWritten() throws IOException {
        write("state/.git/HEAD", "state/.env");
        InputArchive.writeCheckpoint(elsewhere.resolve("tar"), folder, "state");

        OutputArchive.unpack(elsewhere.resolve("tar"), elsewhere.resolve("out"), 1_000);

        assertEquals("state/.env", Files.readString(elsewhere.resolve("out/files/state/.env")));
        assertTrue(Files.exists(elsewhere.resolve("out/files/state/.git/HEAD")));
    }
}
