package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.protocol.peer.ChainRecovery;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A command that is typed, or scripted, the moment that a started node has met a neighbour. */
@Timeout(120)
class FirstCommandIT {
    @Test
    void itWaitsForTheStartCheckAndIsRefusedWithoutANeighbour(@TempDir Path temporary) throws Exception {
        try (RunningNode first = TestNodes.start(TestNodes.made(temporary.resolve("first"), "2 s"))) {
            String refusal = assertThrows(NodeRefusedException.class, new NodeMoney(first)::requireActing)
                    .getMessage();
            assertEquals("this node signs nothing yet: " + ChainRecovery.State.ALONE.meaning(), refusal);

            NodeFolder folder = TestNodes.made(temporary.resolve("second"), "0");
            folder.introduce(List.of(TestNodes.address(first)));
            try (RunningNode second = TestNodes.start(folder)) {
                TestNodes.await(() -> first.isConnected(second.peerId()));
                new NodeMoney(first).requireActing();
                assertEquals(Optional.empty(), first.peer().listening());
            }
        }
    }
}
