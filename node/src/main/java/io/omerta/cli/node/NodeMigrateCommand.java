package io.omerta.cli.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.cli.options.NodeFolderOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.LedgerRequests;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows how far the move from an earlier protocol is, and settles the differences that remain. */
@Command(
        name = "migrate",
        description = {
            "Show how far this node's move from protocol v1 or v2 is.",
            "On a steward that has not taken the base by itself, as after a restore, it shows the balances of the base, and asks."
        },
        footer = {
            "",
            "Example:",
            "  omerta node migrate",
            "  omerta node migrate --settle bob=4    # later, if bob's status asks for it"
        },
        sortOptions = false)
final class NodeMigrateCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Option(names = "--yes", description = "Take the base without asking.")
    private boolean isConfirmed;

    @Option(names = "--dry-run", description = "Only show the state and the balances.")
    private boolean isDryRun;

    @Option(
            names = "--settle",
            paramLabel = "PEER=AMOUNT",
            description =
                    "After the move, add to a member's balance. AMOUNT is its total of all additions, so repeating this adds nothing.")
    private @Nullable String settlement;

    @Mixin
    private NodeFolderOptions node;

    @Option(names = "--json", description = "Print JSON for programs to read. It takes the base only with --yes.")
    private boolean json;

    NodeMigrateCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        if (isDryRun && (isConfirmed || settlement != null)) {
            throw new InvalidInputException("--dry-run changes nothing, so it goes with neither --yes nor --settle");
        }
        JsonNode answer = NodeAskCommand.answer(node.folder(), new LedgerRequests.Migrate(settlement, null));
        if (isDryRun || !answer.has("accounts") || (json && !isConfirmed)) {
            NodeAskCommand.print(answer, json, terminal);
            return CliExit.HELD.code();
        }
        if (!json) {
            NodeAskCommand.print(
                    ((ObjectNode) answer).deepCopy().without(List.of("migrated", "waits_for")), false, terminal);
        }
        if (!isConfirmed) {
            ask();
        }
        ObjectNode done = (ObjectNode) NodeAskCommand.answer(
                node.folder(),
                new LedgerRequests.Migrate(null, answer.path("base").asText()));
        NodeAskCommand.print(json ? done : done.retain("migrated", "next"), json, terminal);
        return CliExit.HELD.code();
    }

    private void ask() throws IOException {
        terminal.err().stream().print("Take this base? It must be the only one of the network. [y/N] ");
        terminal.err().stream().flush();
        String line = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
        if (line == null) {
            terminal.err().println("");
        }
        if (line == null || !List.of("y", "yes").contains(line.strip().toLowerCase(Locale.ROOT))) {
            throw new InvalidInputException("nothing was changed; answer yes, or add --yes, to take the base");
        }
    }
}
