package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.process.ThisProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program where Java finds less than on a whole system. */
class ContainerTest {
    @TempDir
    Path folder;

    @Test
    void withoutAFolderForTemporaryFilesADevnetSaysSo() throws Exception {
        Path missing = folder.resolve("missing");

        String said = run(3, "-Djava.io.tmpdir=" + missing, "devnet");

        assertTrue(said.contains("no temporary file can be made in " + missing + ": it does not exist; name"), said);
    }

    @Test
    void aUserWithoutANameHasItsNodeAtHome() throws Exception {
        run(0, "-Duser.home=?", "node", "create");

        assertTrue(Files.exists(folder.resolve("home/.omerta/identity.key")));
        assertFalse(Files.exists(folder.resolve("?")));
    }

    private String run(int code, String option, String... arguments) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(ThisProgram.words());
        words.addAll(words.indexOf("-cp"), List.of("-XX:TieredStopAtLevel=1", option));
        words.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().remove("OMERTA_DATA");
        builder.environment().put("HOME", folder.resolve("home").toString());
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(code, process.waitFor(), said);
        return said;
    }
}
