package io.omerta.cli.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultFilesTest {
    private static final String LONG = "X".repeat(8_999) + "±1";

    @TempDir
    private Path folder;

    @Test
    void aLongFileIsCutBetweenCharacters() throws IOException {
        Files.writeString(folder.resolve("long"), LONG);
        ResultFiles files = new ResultFiles(folder);
        assertEquals("X".repeat(8_999) + "\n... (go on with offset 8999 of 9002)", files.read(".", "long", 0));
        assertEquals("±1", files.read(".", "long", 8_999));
        assertThrows(ToolException.class, () -> files.read(".", "long", 9_003));
    }

    @Test
    void aPackedFileComesAsItsText() throws IOException {
        try (OutputStream packed = new GZIPOutputStream(Files.newOutputStream(folder.resolve("series.csv.gz")))) {
            packed.write(LONG.getBytes(StandardCharsets.UTF_8));
        }
        ResultFiles files = new ResultFiles(folder);
        assertEquals("X".repeat(8_999) + "\n... (go on with offset 8999)", files.read(".", "series.csv.gz", 0));
        assertEquals("±1", files.read(".", "series.csv.gz", 8_999));
    }

    @Test
    void aPictureIsNoText() throws IOException {
        Files.write(folder.resolve("drops.png"), new byte[] {(byte) 0x89, 'P', 'N', 'G'});
        assertThrows(ToolException.class, () -> new ResultFiles(folder).read(".", "drops.png", 0));
    }
}
