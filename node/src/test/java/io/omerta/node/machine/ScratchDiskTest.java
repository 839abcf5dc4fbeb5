package io.omerta.node.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchDiskTest {
    private static final String NAME = "omerta-test-" + ProcessHandle.current().pid();
    private static final String MARKER = "Z".repeat(512);

    @TempDir
    private Path folder;

    private String content(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }

    @Test
    void whatAMachineWritesIsNowhereOnTheDisk() throws IOException {
        Guests.program("qemu-img", "qemu-utils");
        try {
            DiskStock stock = new DiskStock();
            stock.fill(folder.resolve("draft"));
            stock.close();
            assertFalse(Files.exists(folder.resolve("draft")), "the stock is in memory alone");
            ScratchDisk disk = ScratchDisk.make(NAME, folder, 64 << 20, stock);
            String key = Files.readString(disk.key());
            assertEquals(64, key.length(), "an empty key would be taken without a word");
            String written = QemuCheck.output(List.of(
                            "qemu-io",
                            "--object",
                            "secret,id=k,file=" + disk.key(),
                            "--image-opts",
                            "driver=luks,key-secret=k,file.filename=" + disk.file(),
                            "-c",
                            "write -P 0x5a 0 1M",
                            "-c",
                            "read -P 0x5a 0 1M",
                            "-c",
                            "length"))
                    .orElseThrow();
            assertTrue(written.contains("wrote 1048576") && written.contains("read 1048576"), written);
            assertTrue(written.endsWith("\n64 MiB\n"), written);
            assertTrue(Files.size(disk.file()) > 1 << 20);
            assertFalse(content(disk.file()).contains(MARKER), "it is there as it was written");
            assertFalse(content(disk.file()).contains(key));
            assertFalse(disk.key().startsWith(folder));
            Path nowhere = folder.resolve("nowhere");
            IOException second =
                    assertThrows(IOException.class, () -> ScratchDisk.make(NAME, nowhere, 64 << 20, stock));
            assertTrue(second.getMessage().contains("Could not create"), "a second one is made anew: " + second);
        } finally {
            Files.deleteIfExists(ScratchDisk.keyOf(NAME));
        }
    }
}
