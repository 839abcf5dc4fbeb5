package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.database.CrashPoints;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A sample of the states in which a kill or a power failure leaves the {@link CrashScript}. {@link DiskFaultsOnV3IT} checks all. */
class CrashOnV3IT {
    @Test
    @Timeout(600)
    void nothingSignedIsLostOrPaidTwice(@TempDir Path temporary) throws Exception {
        Path root = temporary.toRealPath();
        CrashPoints points = CrashPoints.record(CrashScript.prepare(root), CrashScript.class, root.toString());

        int checked = points.checkStates(11, said -> CrashScript.check(root, CrashScript.PAYMENTS, said));

        assertTrue(checked >= 10, checked + " states");
        assertTrue(points.said().stream().anyMatch(line -> line.startsWith("SEAL")), "" + points.said());
    }
}
