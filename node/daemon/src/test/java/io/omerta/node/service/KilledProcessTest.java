package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.Checkpoint;
import io.omerta.protocol.chain.PeerView;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.wire.PeerId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node in a process of its own, with nothing of the simulator on its classpath, that is killed while it writes. */
class KilledProcessTest {
    private static final long BLOCKS = 10;

    @TempDir
    Path temporary;

    @Test
    void whatOthersHaveSeenOfAKilledNodeIsStillOnItsChain() throws Exception {
        NodeFolder killedFolder = TestNodes.made(temporary.resolve("killed"), "0");
        PeerId killed = killedFolder.identity(null, new SecureRandom()).peerId();
        Path log = temporary.resolve("log");
        try (RunningNode witness = TestNodes.start(TestNodes.made(temporary.resolve("witness"), "0"))) {
            killedFolder.introduce(List.of(TestNodes.address(witness)));
            Process process = NodeProcess.start(killedFolder, log);
            long until = System.nanoTime() + 120_000_000_000L;
            while (witness.look(peer -> peer.knows(killed)) < BLOCKS) {
                assertTrue(process.isAlive() && System.nanoTime() < until, Files.readString(log));
                Thread.sleep(20);
            }
            process.destroyForcibly().waitFor();
            Checkpoint seen = witness.look(peer ->
                    peer.knowledge().view(killed).map(PeerView::checkpoint).orElseThrow());
            try (RunningNode again = TestNodes.start(killedFolder)) {
                Chain chain = again.look(Peer::chain);
                assertTrue(chain.contains(seen), seen + " was seen, but there is " + chain);
            }
        }
    }
}
