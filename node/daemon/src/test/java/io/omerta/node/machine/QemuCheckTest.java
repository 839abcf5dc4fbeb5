package io.omerta.node.machine;

import java.nio.file.Path;
import java.nio.file.Files;
import java.io.IOException;
import io.omerta.node.platform.Architecture;
import org.junit.jupiter.api.io.TempDir;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QemuCheckTest {
    @Test
    void theQemuOfRhelServesOnlyNativeGuests(@TempDir Path folder) throws IOException {
        Path qemuKvm = Files.createFile(folder.resolve("qemu-kvm"));
        assertTrue(qemuKvm.toFile().setExecutable(true));
        for (Architecture guest : Architecture.values()) {
            assertEquals(
                    guest.isNative() ? qemuKvm.toString() : "qemu-system-" + guest.kernelName(),
                    QemuCheck.program(guest, folder.toString(), qemuKvm));
        }
    }

    @Test
    void whatAProgramPrintsIsGiven() {
        assertEquals(Optional.of("a\n"), QemuCheck.output(List.of("echo", "a")));
    }

    @Test
    void aProgramThatHangsWithItsOutputOpenHasFailed() {
        assertEquals(Optional.empty(), QemuCheck.output(List.of("sleep", "30"), 1));
    }
}
