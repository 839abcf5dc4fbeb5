package io.omerta.node.service;

import static io.omerta.node.service.TestNodes.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.folder.NodeFolder;
import io.omerta.node.maintenance.NodeBackup;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node comes back from being alone, and its owner has put a copy in its place meanwhile. */
@Timeout(120)
class ReturningNodeTest {
    @TempDir
    Path temporary;

    private final List<RunningNode> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.forEach(RunningNode::close);
    }

    private RunningNode kept(RunningNode node) {
        nodes.add(node);
        return node;
    }

    private RunningNode start(String name) throws IOException {
        return kept(TestNodes.start(TestNodes.made(temporary.resolve(name))));
    }

    @Test
    void theCopyEndsAndTheOriginalLearnsWhatItHasPaid() throws Exception {
        RunningNode first = start("first");
        NodeFolder folder = TestNodes.steward(temporary.resolve("original"));
        folder.introduce(List.of(TestNodes.address(first)));
        RunningNode original = kept(TestNodes.start(folder));
        await(() -> original.isConnected(first.peerId()) && original.troubles().isEmpty());
        Path backup = temporary.resolve("backup");
        NodeBackup.write(folder, backup, null, null);
        first.close();
        await(() -> !original.isConnected(first.peerId()));

        RunningNode neighbour = start("next");
        NodeFolder copied = new NodeFolder(temporary.resolve("copy"));
        NodeBackup.restore(backup, copied, List.of(), null, null, null);
        copied.introduce(List.of(TestNodes.address(neighbour)));
        RunningNode copy = kept(TestNodes.start(copied));
        await(() -> copy.isConnected(neighbour.peerId()));
        Hash payment = copy.ledger().pay(neighbour.peerId(), 5);
        await(() -> counts(neighbour, payment));
        folder.introduce(List.of(TestNodes.address(neighbour)));
        original.reload();

        NodeRefusedException why = assertThrows(NodeRefusedException.class, copy::awaitEnd);
        copy.close();
        assertFalse(why.isPassing());
        assertTrue(why.getMessage().contains("This one began later and ends"), why.getMessage());
        await(() -> counts(original, payment));
        Hash next = original.ledger().pay(neighbour.peerId(), 7);
        await(() -> counts(neighbour, next) && counts(neighbour, payment));
    }

    private static boolean counts(RunningNode at, Hash payment) {
        return at.ledger().read(own -> own.node().history().ledger().counts(payment));
    }
}
