package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.folder.NodeFolder;
import io.omerta.protocol.v3.ledger.Account;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node in a process of its own, with nothing of the simulator on its classpath, that is killed while it pays. */
class KilledProcessTest {
    private static final long PAYMENTS = 10;

    @TempDir
    Path temporary;

    @Test
    void whatOthersHaveSeenOfAKilledNodeIsStillOnItsChain() throws Exception {
        NodeFolder killedFolder = TestNodes.steward(temporary.resolve("killed"));
        PeerId killed = killedFolder.peerId(null);
        Path log = temporary.resolve("log");
        Hash seen;
        try (RunningNode witness = TestNodes.start(TestNodes.made(temporary.resolve("witness")))) {
            killedFolder.introduce(List.of(TestNodes.address(witness)));
            Process process = NodeProcess.start(killedFolder, log);
            long until = System.nanoTime() + 120_000_000_000L;
            while (account(witness, killed).length() < PAYMENTS) {
                assertTrue(process.isAlive() && System.nanoTime() < until, Files.readString(log));
                Thread.sleep(20);
            }
            process.destroyForcibly().waitFor();
            seen = account(witness, killed).head();
        }
        try (RunningNode again = TestNodes.start(killedFolder)) {
            assertTrue(
                    again.ledger()
                            .<Boolean>read(own -> own.node().history().ledger().counts(seen)),
                    "lost: " + seen);
        }
    }

    private static Account account(RunningNode at, PeerId of) {
        return at.ledger().read(own -> own.node().history().ledger().account(of));
    }
}
