package io.omerta.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SocketBufferCheckTest {
    @Test
    void aCappedBufferIsAWarningThatNamesTheSetting() {
        MachineCheck check = SocketBufferCheck.of(212_992, 4 << 20);

        assertEquals(MachineCheck.Status.WARN, check.status());
        assertTrue(check.detail().startsWith("208 KiB to receive"), check.detail());
        assertTrue(check.remedy().contains("net.core.rmem_max=4194304"), check.remedy());
        assertEquals(
                MachineCheck.Status.WARN, SocketBufferCheck.of(4 << 20, 212_992).status());
        assertEquals(
                MachineCheck.Status.OK, SocketBufferCheck.of(4 << 20, 4 << 20).status());
    }

    @Test
    void theReportedSizeFollowsTheKernelLimit() throws IOException {
        Path limit = Path.of("/proc/sys/net/core/rmem_max");
        assumeTrue(Files.exists(limit));
        long granted =
                Math.min(4 << 20, Long.parseLong(Files.readAllLines(limit).get(0)));

        String detail = SocketBufferCheck.run().detail();
        assertTrue(detail.startsWith(granted / 1024 + " KiB to receive"), detail);
    }
}
