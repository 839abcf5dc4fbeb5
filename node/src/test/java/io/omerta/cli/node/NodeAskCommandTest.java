package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.api.NodeRequests;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.store.FileJournal;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeAskCommandTest {
    private static String refusal(NodeFolder folder) {
        return assertThrows(InvalidInputException.class, () -> NodeAskCommand.answer(folder, new NodeRequests.Status()))
                .getMessage();
    }

    @Test
    void aNodeThatHasItsJournalButNoSocketIsNotSaidToBeOff(@TempDir Path root) throws IOException {
        NodeFolder folder = new NodeFolder(root);
        folder.createNetwork(null, 1_000_000, GracePeriod.DEFAULT);

        FileJournal journal = FileJournal.open(root.resolve("journal"));
        try (journal) {
            assertTrue(refusal(folder).contains("starting or stopping"));
        }
        assertTrue(refusal(folder).contains("no node runs here"));
    }
}
