package io.omerta.node.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.folder.BaseLimitTest;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.service.RunningNode;
import io.omerta.node.service.TestNodes;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What one node fetches from another in pages. */
@Timeout(120)
class PagesIT {
    @TempDir
    Path root;

    @Test
    void aBaseOfManyPagesArrivesWholeAndAnotherIsNotTaken() throws Exception {
        try (RunningNode ann = TestNodes.start(TestNodes.made(root.resolve("ann")));
                RunningNode bob = neighbourOf(ann)) {
            for (BaseDocument base :
                    List.of(BaseLimitTest.base(1_000), BaseLimitTest.base(BaseLimitTest.accountsMax()))) {
                BasePages.serve(ann.mesh(), base);

                assertEquals(Optional.of(base), BasePages.fetch(bob.mesh(), ann.peerId(), base.id(new Sha256Hasher())));
            }
            assertEquals(Optional.empty(), BasePages.fetch(bob.mesh(), ann.peerId(), Hash.ofWords(1, 2, 3, 4)));
        }
    }

    private RunningNode neighbourOf(RunningNode other) throws IOException, InterruptedException {
        NodeFolder folder = TestNodes.made(root.resolve("bob"));
        folder.introduce(List.of(TestNodes.address(other)));
        RunningNode node = TestNodes.start(folder);
        TestNodes.await(() -> node.isConnected(other.peerId()));
        return node;
    }
}
