package io.omerta.node.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTroubleTest {
    @TempDir
    Path folder;

    @Test
    void aReasonIsGivenWhereJavaNamesOnlyTheFile() {
        Path missing = folder.resolve("missing");
        IOException trouble = assertThrows(IOException.class, () -> Files.readString(missing));
        assertEquals(missing.toString(), trouble.getMessage());
        assertEquals("it does not exist", FileTrouble.reason(trouble));
        assertEquals("permission denied", FileTrouble.reason(new AccessDeniedException("file")));
    }

    @Test
    void whatTheSystemSaysIsKept() {
        FileSystemException full = new FileSystemException("file", null, "No space left on device");
        assertEquals("No space left on device", FileTrouble.reason(full));
        assertEquals("file: No space left on device", FileTrouble.describe(full));
        assertEquals("Connection reset", FileTrouble.describe(new IOException("Connection reset")));
    }
}
