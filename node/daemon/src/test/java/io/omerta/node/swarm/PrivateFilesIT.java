package io.omerta.node.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.identity.KeyFile;
import io.omerta.node.identity.SealedBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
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
    void aBackupOrAKeyOfANodeStaysUnderAnyNameUnlessItIsNamed() throws IOException {
        write("old/identity.key", "work.backup");
        Files.createFile(folder.resolve("empty"));
        SealedBundle.create(folder.resolve("monday"), Map.of("identity.key", new byte[1]), null, new SecureRandom());
        KeyFile.create(folder.resolve("old/mine.json"), KeyFile.Kind.IDENTITY, new byte[32], null, new SecureRandom());

        assertEquals(List.of("empty", "old/identity.key", "work.backup"), sent("."));
        assertEquals(List.of("monday", "old/mine.json"), leftOut);
        assertEquals(List.of("monday"), sent("monday"));
    }

    /** Prints the names of what a folder sends. */
    static final class Lister {
        public static void main(String[] arguments) throws IOException {
            new PrivateFiles()
                    .of(Path.of(arguments[0]), true)
                    .sent()
                    .forEach(file -> System.out.println(file.getFileName()));
        }
    }

    @Test
    void whatIsIgnoredStaysAlsoWhenAHookOfGitSendsTheFolder() throws Exception {
        repository(".", "*.pem");
        write("src/key.pem", "src/work");
        ProcessBuilder hook = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-cp",
                System.getProperty("java.class.path"),
                Lister.class.getName(),
                folder.resolve("src").toString());
        hook.environment().put("GIT_DIR", folder.resolve(".git").toString());

        assertEquals(List.of("work"), hook.start().inputReader().readAllLines());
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
