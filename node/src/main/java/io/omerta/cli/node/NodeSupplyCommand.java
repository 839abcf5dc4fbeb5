package io.omerta.cli.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.options.NodeFolderOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.LedgerRequests;
import io.omerta.node.api.Request;
import io.omerta.scenarios.model.InvalidInputException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows or raises the members' grant, or audits the grants. */
@Command(
        name = "supply",
        description = "Show or raise the members' grant, or audit a steward.",
        footer = {"", "Examples:", "  omerta node supply --grant 400", "  omerta node supply --audit founder"},
        sortOptions = false)
final class NodeSupplyCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Option(
            names = "--grant",
            paramLabel = "AMOUNT",
            description = "Give each listed member this much once; what it has had counts.")
    private @Nullable String grant;

    @Option(
            names = "--audit",
            paramLabel = "PEER",
            description =
                    "Check whom the stewards have given a grant. Exits with status 2 if the member list does not explain one.")
    private @Nullable String audited;

    @Mixin
    private NodeFolderOptions node;

    @Option(names = "--json", description = "Print JSON for programs to read.")
    private boolean json;

    NodeSupplyCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Request request = new LedgerRequests.Supply(grant);
        if (audited == null) {

            NodeAskCommand.print(NodeAskCommand.answer(node.folder(), request), json, terminal);
            return CliExit.HELD.code();
        }
        if (grant != null) {
            throw new InvalidInputException("--audit only reads; raise the grant in a separate command");
        }
        JsonNode report = NodeAskCommand.answer(node.folder(), new LedgerRequests.Audit(audited));
        NodeAskCommand.print(report, json, terminal);
        return (report.path("verdict").asText().equals("held") ? CliExit.HELD : CliExit.INCONCLUSIVE).code();
    }
}
