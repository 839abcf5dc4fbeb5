package io.omerta.cli.node;

import io.omerta.cli.options.NodeFolderOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.maintenance.FolderHistory;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the statement of an account, or exports the whole history of a node. */
@Command(
        name = "history",
        description = "Show the statement of an account, or export the history. The node need not run.",
        footer = {
            "",
            "Examples:",
            "  omerta node history",
            "  omerta node history --json | python3 -m omerta.ledger    # recomputes all balances"
        },
        sortOptions = false)
final class NodeHistoryCommand implements Callable<Integer> {
    private static final int STATEMENTS_BETWEEN_LOOKS = 1_000;

    /** Ends the reading when nobody takes the output any more, as after {@code | head}. */
    private static final class OutputClosed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final Terminal terminal;

    @Parameters(
            arity = "0..1",
            paramLabel = "PEER",
            description = "Whose account, by id or name (default: this node's).")
    private @Nullable String peer;

    @Mixin
    private NodeFolderOptions node;

    @Option(names = "--json", description = "Print all statements and this node's ledger as one JSON object.")
    private boolean json;

    private long statements;

    NodeHistoryCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        if (json && peer != null) {
            throw new InvalidInputException("--json exports the statements of all accounts; leave out " + peer);
        }
        try (FolderHistory history = FolderHistory.read(node.folder());
                ProgressLine progress = new ProgressLine(terminal)) {
            if (json) {
                history.writeJson(terminal.out().stream(), () -> count(progress));
            } else if (!history.printAccount(peer, line -> print(line, progress), () -> count(progress))) {
                progress.println("these lines do not add up to the stored balance; run \"omerta node doctor\"");
                return CliExit.VIOLATED.code();
            }
        } catch (OutputClosed e) {
            // The program reports a loss of output when it ends.
            return CliExit.HELD.code();
        }
        return CliExit.HELD.code();
    }

    private void print(String line, ProgressLine progress) {
        progress.close();
        terminal.out().println(line);
    }

    private void count(ProgressLine progress) {
        if (++statements % STATEMENTS_BETWEEN_LOOKS != 0) {
            return;
        }
        if (terminal.out().stream().checkError()) {
            throw new OutputClosed();
        }
        if (!(json && terminal.out().interactive())) {
            progress.update(() -> "statements read: " + statements);
        }
    }
}
