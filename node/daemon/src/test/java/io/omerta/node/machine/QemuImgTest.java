package io.omerta.node.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QemuImgTest {
    private static final String TOO_QUICK = "Unable to get accurate CPU usage";

    @TempDir
    private Path folder;

    /** A program that notes each secret that it is given, and fails so many times. */
    private QemuImg failing(int times, String complaint) throws IOException {
        Path script = Files.writeString(
                folder.resolve("program"),
                """
                #!/bin/sh
                { cat; echo; } >>"$0.calls"
                [ "$(wc -l <"$0.calls")" -gt %d ] || { echo "qemu-img: $9: %s" >&2; exit 1; }
                """
                        .formatted(times, complaint));
        assertTrue(script.toFile().setExecutable(true));
        return new QemuImg(script.toString());
    }

    private void create(QemuImg program) throws IOException {
        program.create(folder.resolve("disk"), QemuImg.Format.LUKS, 0, "secret");
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(folder.resolve("program.calls"));
    }

    @Test
    void aDiskIsMadeThoughTheProcessorIsTooQuickToBeTimed() throws IOException {
        create(failing(2, TOO_QUICK));
        assertEquals(List.of("secret", "secret", "secret"), calls());
    }

    @Test
    void attemptsEnd() throws IOException {
        QemuImg program = failing(1000, TOO_QUICK);
        IOException failure = assertThrows(IOException.class, () -> create(program));
        assertEquals("cannot create a scratch disk: " + TOO_QUICK, failure.getMessage());
        assertEquals(QemuImg.ATTEMPTS, calls().size());
    }

    @Test
    void anotherFailureIsToldAtOnce() throws IOException {
        QemuImg program = failing(1, "No space left on device");
        IOException failure = assertThrows(IOException.class, () -> create(program));
        assertEquals("cannot create a scratch disk: No space left on device", failure.getMessage());
        assertEquals(1, calls().size());
    }
}
