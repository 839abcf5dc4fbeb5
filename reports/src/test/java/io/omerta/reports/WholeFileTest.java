package io.omerta.reports;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WholeFileTest {
    @TempDir
    Path folder;

    private static void half(Path file) {
        assertThrows(
                IOException.class,
                () -> WholeFile.write(file, stream -> {
                    stream.write('a');
                    throw new IOException("No space left on device");
                }));
    }

    @Test
    void aFileThatIsCutOffIsRemoved() {
        half(folder.resolve("table.csv"));

        assertFalse(Files.exists(folder.resolve("table.csv")));
    }

    @Test
    void aLinkOrAFolderInItsPlaceStays() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link"), folder.resolve("elsewhere"));
        Path empty = Files.createDirectory(folder.resolve("empty"));

        half(link);
        half(empty);

        assertTrue(Files.isSymbolicLink(link) && Files.isDirectory(empty));
    }
}
