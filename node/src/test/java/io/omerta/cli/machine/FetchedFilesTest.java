package io.omerta.cli.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Archives as a provider could make them, unpacked by this computer's tar. */
class FetchedFilesTest {
    @TempDir
    private Path temporary;

    private Path home;

    @BeforeEach
    void makeHome() throws IOException {
        home = Files.createDirectory(temporary.resolve("home"));
        Files.writeString(home.resolve(".profile"), "mine");
    }

    /** @param packing a script that makes the archive {@code a.tar} in an empty folder */
    private List<String> fetch(String packing, String... names) throws Exception {
        Path machine = Files.createTempDirectory(temporary, "machine");
        assertEquals(
                0,
                new ProcessBuilder("sh", "-ec", packing)
                        .directory(machine.toFile())
                        .start()
                        .waitFor());
        try (FetchedFiles fetched = new FetchedFiles(home)) {
            new ProcessBuilder(fetched.unpacking())
                    .redirectInput(machine.resolve("a.tar").toFile())
                    .start()
                    .waitFor();
            return fetched.keep(List.of(names));
        }
    }

    private List<String> content() throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            return files.skip(1)
                    .map(file -> "" + home.relativize(file))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void onlyWhatWasAskedForIsKept() throws Exception {
        List<String> unasked =
                fetch("echo 1 >result; echo evil >.profile; tar -cf a.tar ./result ./.profile", "result");

        assertEquals(List.of(".profile"), unasked);
        assertEquals("mine", Files.readString(home.resolve(".profile")));
        assertEquals(List.of(".profile", "result"), content());
    }

    @Test
    void noLinkLeadsToOtherFilesNeitherInOneArchiveNorInTheNext() throws Exception {
        String link = "ln -s . out; tar -cf a.tar ./out; rm out";
        String through = "mkdir out; echo evil >out/.profile; tar -rf a.tar ./out/.profile";

        fetch(link + "; " + through, "out");
        fetch(through, "out");

        assertEquals("mine", Files.readString(home.resolve(".profile")));
        assertFalse(Files.isSymbolicLink(home.resolve("out")));
    }

    @Test
    void aFolderJoinsTheOneThatIsThereAndKeepsItsPermissions() throws Exception {
        Files.writeString(Files.createDirectory(home.resolve("out")).resolve("old"), "");

        fetch("mkdir -p out/closed; : >out/closed/new; mkfifo out/pipe; chmod 500 out/closed; tar -cf a.tar .", "");

        assertEquals(List.of(".profile", "out", "out/closed", "out/closed/new", "out/old"), content());
        assertEquals(
                "r-x------", PosixFilePermissions.toString(Files.getPosixFilePermissions(home.resolve("out/closed"))));
    }
}
