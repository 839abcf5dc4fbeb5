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

/** Moves a network from protocol v2 to v3, and settles the differences that remain. */
@Command(
        name = "migrate",
        description = {
            "Move a network from protocol v2 to v3. Run it on the steward; other members only upgrade.",
            "It shows the balances with which v3 begins, and asks. There is no way back."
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

    @Option(names = "--yes", description = "Do not ask.")
    private boolean isConfirmed;

    @Option(names = "--dry-run", description = "Only show the balances.")
    private boolean isDryRun;

    @Option(
            names = "--settle",
            paramLabel = "PEER=AMOUNT",
            description =
                    "After the move, add to a member's balance. AMOUNT is its total of all additions, so repeating this adds nothing.")
    private @Nullable String settlement;

    @Mixin
    private NodeFolderOptions node;

    @Option(names = "--json", description = "Print JSON for programs to read. Needs one of the options above.")
    private boolean json;

    NodeMigrateCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        if (isDryRun && (isConfirmed || settlement != null)) {
            throw new InvalidInputException("--dry-run changes nothing, so it goes with neither --yes nor --settle");
        }
        if (json && !isDryRun && !isConfirmed && settlement == null) {
            throw new InvalidInputException(
                    "--json cannot ask; add --dry-run to see the base, or --yes to move the network");
        }
        JsonNode answer = NodeAskCommand.answer(node.folder(), new LedgerRequests.Migrate(settlement, null));
        if (isDryRun || settlement != null) {
            NodeAskCommand.print(answer, json, terminal);
            return CliExit.HELD.code();
        }
        if (!json) {
            NodeAskCommand.print(((ObjectNode) answer).deepCopy().without("migrated"), false, terminal);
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
        terminal.err().stream()
                .print("Move the network to protocol v3 with these balances? There is no way back. [y/N] ");
        terminal.err().stream().flush();
        String line = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
        if (line == null) {
            terminal.err().println("");
        }
        if (line == null || !List.of("y", "yes").contains(line.strip().toLowerCase(Locale.ROOT))) {
            throw new InvalidInputException("nothing was changed; answer yes, or add --yes, to move the network");
        }
    }
}
