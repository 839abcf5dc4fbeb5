package io.omerta.cli.node;

import io.omerta.cli.options.NodeFolderOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.LedgerRequests;
import io.omerta.node.api.Request;
import io.omerta.scenarios.model.InvalidInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows or changes the witnesses of a network. */
@Command(
        name = "witnesses",
        description = "Show the witnesses, whose testimony makes payments firm. On the steward, change them.",
        footer = {
            "",
            "Examples:",
            "  omerta node witnesses bob lab server     # the steward and these three",
            "  omerta node witnesses --replace laptop"
        },
        sortOptions = false)
final class NodeWitnessesCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(
            arity = "0..*",
            paramLabel = "PEER",
            description = "The new witnesses, by id or name. The steward is always one; name only it to have no other.")
    private List<String> peers = new ArrayList<>();

    @Option(
            names = "--replace",
            description = "Remove the named witnesses, and give their places to connected members.")
    private boolean replaces;

    @Option(
            names = "--force",
            description =
                    "Do without the sign-offs of the present witnesses. This can undo firm payments; \"omerta node status\" says when it is needed.")
    private boolean forces;

    @Mixin
    private NodeFolderOptions node;

    @Option(names = "--json", description = "Print JSON for programs to read.")
    private boolean json;

    NodeWitnessesCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (replaces && peers.isEmpty()) {
            throw new InvalidInputException("--replace needs the witnesses to remove, as in --replace laptop");
        }
        if (forces) {
            ForceWarning.show(node.folder(), false, terminal);
        }
        Request request = new LedgerRequests.Witnesses(peers, replaces, forces);
        NodeAskCommand.print(NodeAskCommand.answer(node.folder(), request), json, terminal);
        return CliExit.HELD.code();
    }
}
