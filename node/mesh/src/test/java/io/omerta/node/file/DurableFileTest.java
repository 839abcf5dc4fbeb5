package io.omerta.node.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableFileTest {
    @Test
    void theOldContentIsNeverOverwrittenInPlace(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("names"), "old");
        Path link = Files.createLink(folder.resolve("link"), file);

        DurableFile.write(file, List.of("zoë", "b"));

        assertEquals("zoë\nb\n", Files.readString(file));
        assertEquals("old", Files.readString(link));
    }

    @Test
    void aDraftLeftByACrashLendsNeitherContentNorPermissions(@TempDir Path folder) throws IOException {
        Path draft = Files.writeString(folder.resolve("key.next"), "a longer draft");
        Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rw-rw-rw-"));

        DurableFile.writePrivate(folder.resolve("key"), new byte[] {'k'});

        assertEquals("k", Files.readString(folder.resolve("key")));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("key"))));
    }

    @Test
    void aFailureLeavesNoDraft(@TempDir Path folder) throws IOException {
        Files.createDirectories(folder.resolve("taken/inside"));

        assertThrows(IOException.class, () -> DurableFile.write(folder.resolve("taken"), "text"));

        assertFalse(Files.exists(folder.resolve("taken.next")));
    }

    @Test
    void anInterruptedThreadStillWritesAndStaysInterrupted(@TempDir Path folder) throws IOException {
        Thread.currentThread().interrupt();

        DurableFile.write(folder.resolve("state"), "saved");

        assertTrue(Thread.interrupted());
        assertEquals("saved", Files.readString(folder.resolve("state")));
    }
}
