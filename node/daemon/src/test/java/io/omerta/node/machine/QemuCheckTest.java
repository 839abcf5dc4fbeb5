package io.omerta.node.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.platform.Architecture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
