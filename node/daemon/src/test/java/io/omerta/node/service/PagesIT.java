package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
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
        try (RunningNode ann = TestNodes.start(TestNodes.made(root.resolve("ann"), "0"));
                RunningNode bob = neighbourOf(ann)) {
            for (BaseDocument base :
                    List.of(BaseLimitTest.base(1_000), BaseLimitTest.base(BaseLimitTest.accountsMax()))) {
                BasePages.serve(ann.mesh(), base);

                assertEquals(Optional.of(base), BasePages.fetch(bob.mesh(), ann.peerId(), base.id(new Sha256Hasher())));
            }
            assertEquals(Optional.empty(), BasePages.fetch(bob.mesh(), ann.peerId(), Hash.ofWords(1, 2, 3, 4)));
        }
    }

    @Test
    void auditsOfOneNodeThatRunAtOnceAllGetTheChain() throws Exception {
        ExecutorService audits = Executors.newCachedThreadPool();
        try (RunningNode ann = TestNodes.start(TestNodes.made(root.resolve("ann"), "0"));
                RunningNode bob = neighbourOf(ann)) {
            Callable<byte[]> audit = () -> bob.community().chainOf(ann.peerId()).from(0);

            for (Future<byte[]> page : audits.invokeAll(Collections.nCopies(3, audit))) {
                assertTrue(page.get().length > 0);
            }
        } finally {
            audits.shutdownNow();
        }
    }

    private RunningNode neighbourOf(RunningNode other) throws IOException, InterruptedException {
        NodeFolder folder = TestNodes.made(root.resolve("bob"), "0");
        folder.introduce(List.of(TestNodes.address(other)));
        RunningNode node = TestNodes.start(folder);
        TestNodes.await(() -> node.isConnected(other.peerId()));
        return node;
    }
}
