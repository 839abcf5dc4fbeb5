package io.omerta.cli.node;

import io.omerta.cli.options.NodeFolderOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.maintenance.HistoryRepair;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Keeps what is left of a damaged journal or history. */
@Command(
        name = "repair",
        description =
                "Repair a damaged journal or history. Keeps what is intact; the node fetches the rest from its neighbours.",
        sortOptions = false)
final class NodeRepairCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private NodeFolderOptions node;

    @Option(names = "--recompute", description = "Have the next start compute the ledger from the statements again.")
    private boolean recomputes;

    NodeRepairCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        NodeFolder.Repaired repaired = node.folder().repair();
        terminal.out().println("entries kept: " + repaired.entries());
        terminal.out().println("bytes lost: " + repaired.lostBytes());
        if (repaired.lostBytes() > 0) {
            terminal.out().println("the damaged file is kept beside the journal; sessions that were open are given up");
        }
        HistoryRepair.run(node.folder(), recomputes).ifPresent(terminal.out()::println);
        return CliExit.HELD.code();
    }
}
