package io.omerta.cli.node;

import io.omerta.cli.options.NodeIdentityOptions;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.folder.GrantFile;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.rules.Grace;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.wire.PeerId;
import io.omerta.scenarios.model.InvalidInputException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Founds a network with its first node. */
@Command(
        name = "create",
        aliases = "init",
        description = "Create a new network and its first node, which is its steward.",
        sortOptions = false)
final class NodeCreateCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private NodeIdentityOptions node;

    @Mixin
    private NewNodeOptions first;

    @Option(
            names = "--grant",
            paramLabel = "AMOUNT",
            defaultValue = "" + LedgerTerms.GRANT_CREDITS,
            description =
                    "Credits that each admitted member gets once, the founder too (default: ${DEFAULT-VALUE}, for as many hours at the default price).")
    private String grant = "";

    @Option(
            names = "--grace",
            paramLabel = "DAYS",
            defaultValue = "" + Grace.DAYS,
            description = "How long a provider may be offline before a consumer releases its lock: " + Grace.DAYS_MIN
                    + " to " + Grace.DAYS_MAX + " (default: ${DEFAULT-VALUE}).")
    private String graceDays = "";

    NodeCreateCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        long grantMicros = AmountArgument.micros("--grant", grant);
        if (grantMicros == 0) {
            throw new InvalidInputException(
                    "--grant must be above 0, since all money comes from it; to lend for free, use --share");
        }
        GracePeriod grace = grace();
        Map<ConfigKey<?>, String> settings = first.settings(terminal);
        PeerId made = node.folder().createNetwork(node.newPassphrase(), grantMicros, grace);
        NewNodeOptions.tell(terminal, node.folder(), made);
        NewNodeOptions.write(settings, node.folder(), terminal);
        terminal.out().println("grace period: " + grace.text());
        terminal.out().println("steward: this node; run \"omerta node admit PEER\" for each member that joins");
        notice(grantMicros).forEach(terminal.out()::println);
        return first.startIfAsked(node, terminal);
    }

    private GracePeriod grace() {
        try {
            return GracePeriod.parse(graceDays);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("--grace: " + e.getMessage(), e);
        }
    }

    /** What {@code create} and {@code join} say about the money. */
    static List<String> notice(long grantMicros) {
        return grantMicros == 0
                ? List.of()
                : List.of(
                        "grant: " + Amount.text(grantMicros)
                                + " credits for each member, the founder too, as soon as it is admitted",
                        GrantFile.PRICING);
    }
}
