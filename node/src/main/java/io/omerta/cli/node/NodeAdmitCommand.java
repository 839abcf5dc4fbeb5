package io.omerta.cli.node;

import io.omerta.cli.options.NodeFolderOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.NodeRequests;
import io.omerta.node.api.Request;
import io.omerta.scenarios.model.InvalidInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds peers to the member list, or removes them. */
@Command(
        name = "admit",
        description = "Put peers on the member list, and create their grants. Only the steward signs that list.",
        footer = {"", "Example:", "  omerta node admit laptop"},
        sortOptions = false)
final class NodeAdmitCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(arity = "1..*", paramLabel = "PEER", description = "Id of a peer, long or short, or its name.")
    private List<String> peers = new ArrayList<>();

    @Option(names = "--undo", description = "Remove the peers instead. They keep their money and the network key.")
    private boolean undoes;

    @Option(names = "--no-grant", description = "Never pay these peers a grant, as for a member's second computer.")
    private boolean withoutGrant;

    @Mixin
    private NodeFolderOptions node;

    @Option(names = "--json", description = "Print JSON for programs to read.")
    private boolean json;

    NodeAdmitCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (undoes && withoutGrant) {
            throw new InvalidInputException("--undo and --no-grant exclude each other; give one of them");
        }
        Request request = new NodeRequests.Admit(peers.get(0), peers.subList(1, peers.size()), undoes, withoutGrant);
        NodeAskCommand.print(NodeAskCommand.answer(node.folder(), request), json, terminal);
        return CliExit.HELD.code();
    }
}
