package io.omerta.cli.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.options.NodeFolderOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.LedgerRequests;
import io.omerta.node.api.Request;
import io.omerta.scenarios.model.InvalidInputException;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows or changes the node's reserve, or audits another steward. */
@Command(
        name = "supply",
        description =
                "Show or raise the members' grant, or audit a steward. In protocol v2, manage the reserve that pays the grants.",
        footer = {"", "Examples:", "  omerta node supply --reserve 900000", "  omerta node supply --audit founder"},
        sortOptions = false)
final class NodeSupplyCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Option(
            names = "--reserve",
            paramLabel = "AMOUNT",
            description =
                    "Set the reserve to this many credits, or to \"all\" free money. Rentals never spend it. 0 releases it.")
    private @Nullable String reserve;

    @Option(
            names = "--grant",
            paramLabel = "AMOUNT",
            description =
                    "Give each listed member this much once; what it has had counts. Protocol v2 pays 20 a day, and gives up --target and --portion for good.")
    private @Nullable String grant;

    @Option(
            names = "--received",
            paramLabel = "PEER=AMOUNT",
            description = "Resume a grant whose records are lost, by stating how much of it the member has received.")
    private @Nullable String received;

    @Option(
            names = "--target",
            paramLabel = "AMOUNT",
            description = "Pay while at least half of the members hold less than this (at first 160).")
    private @Nullable String target;

    @Option(names = "--portion", paramLabel = "AMOUNT", description = "What each member then gets a day (at first 20).")
    private @Nullable String portion;

    @Option(names = "--confirm", description = "Resume portions after a restore.")
    private boolean confirms;

    @Option(
            names = "--audit",
            paramLabel = "PEER",
            description =
                    "Check the payments from a steward's reserve. Exits with status 1 if one broke the rules, and 2 if that cannot be decided.")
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
        Request request = new LedgerRequests.Supply(reserve, target, portion, grant, received, confirms);
        if (audited == null) {

            NodeAskCommand.print(NodeAskCommand.answer(node.folder(), request), json, terminal);
            return CliExit.HELD.code();
        }
        if (confirms || Stream.of(reserve, target, portion, grant, received).anyMatch(Objects::nonNull)) {
            throw new InvalidInputException(
                    "--audit only reads another node's chain; change this node's reserve in a separate command");
        }
        if (node.folder().v3().isEmpty()) {
            terminal.err().println("fetching and verifying the chain of " + audited);
        }
        JsonNode report = NodeAskCommand.answer(node.folder(), new LedgerRequests.Audit(audited));
        NodeAskCommand.print(report, json, terminal);
        return switch (report.path("verdict").asText()) {
            case "held" -> CliExit.HELD.code();
            case "violated" -> CliExit.VIOLATED.code();
            default -> CliExit.INCONCLUSIVE.code();
        };
    }
}
