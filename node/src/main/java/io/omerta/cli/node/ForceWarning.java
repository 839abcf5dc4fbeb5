package io.omerta.cli.node;

import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.LedgerRequests;
import io.omerta.node.folder.NodeFolder;

/** Says what a forced term can undo before the node signs it. */
final class ForceWarning {
    private ForceWarning() {}

    /** @throws InvalidInputException if force is not needed */
    static void show(NodeFolder folder, boolean appoints, Terminal terminal) {
        terminal.err()
                .println("warning: "
                        + NodeAskCommand.answer(folder, new LedgerRequests.ForceRisk(appoints))
                                .path("can_undo")
                                .asText());
    }
}
