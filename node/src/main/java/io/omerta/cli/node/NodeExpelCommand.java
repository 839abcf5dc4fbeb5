package io.omerta.cli.node;

import io.omerta.cli.options.NodeFolderOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.NodeRequests;
import io.omerta.node.api.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes peers off the member list and changes the network key. */
@Command(
        name = "expel",
        description =
                "Expel members and revoke all invites. Run it on the steward; the other listed members get the new network key by themselves.",
        footer = {"", "Example:", "  omerta node expel laptop"},
        sortOptions = false)
final class NodeExpelCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(
            arity = "0..*",
            paramLabel = "PEER",
            description = "Id of a peer, long or short, or its name. Without one, only the invites are revoked.")
    private List<String> peers = new ArrayList<>();

    @Option(
            names = "--drop-unlisted",
            description =
                    "Also lock out the identities that are not admitted. Without this, the command names them and changes nothing.")
    private boolean dropsUnlisted;

    @Mixin
    private NodeFolderOptions node;

    @Option(names = "--json", description = "Print JSON for programs to read.")
    private boolean json;

    NodeExpelCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Request request = new NodeRequests.Expel(peers, dropsUnlisted);
        NodeAskCommand.print(NodeAskCommand.answer(node.folder(), request), json, terminal);
        return CliExit.HELD.code();
    }
}
