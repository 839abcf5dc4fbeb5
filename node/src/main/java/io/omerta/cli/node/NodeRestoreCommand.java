package io.omerta.cli.node;

import io.omerta.cli.options.NodeIdentityOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.InvalidConfigException;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.InviteLink;
import io.omerta.node.maintenance.NodeBackup;
import io.omerta.node.rent.provider.OfferPause;
import io.omerta.scenarios.model.InvalidInputException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes a node of a copy of it. */
@Command(
        name = "restore",
        description = "Restore a node from a backup or from its keys. It fetches missing data from its neighbours.",
        sortOptions = false)
final class NodeRestoreCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(
            index = "0",
            paramLabel = "BACKUP",
            description = "What \"omerta node backup\" has written, or a folder with identity.key.")
    private Path from;

    @Mixin
    private NodeIdentityOptions node;

    @Option(
            names = "--seal-file",
            paramLabel = "FILE",
            description = "Decrypt the backup with the first line of this file.")
    private @Nullable Path sealFile;

    @Option(names = "--ask", paramLabel = "HOST:PORT", description = "A member to ask; may be given several times.")
    private List<String> ask = new ArrayList<>();

    @Option(
            names = "--invite",
            paramLabel = "INVITE",
            description =
                    "An invite from a member, or - to read it from standard input. It supplies addresses and the network's terms.")
    private @Nullable String invite;

    NodeRestoreCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {

        List<BootstrapPeer> members =
                ask.stream().map(NodeRestoreCommand::member).toList();
        NodeBackup.restore(
                from.toAbsolutePath(),
                node.folder(),
                members,
                invite == null ? null : InviteLink.parse(InviteArgument.text(List.of(invite), terminal), Instant.now()),
                node.passphrase(),
                NodeIdentityOptions.firstLine(sealFile));
        terminal.out().println("restored: " + node.folder().root());
        if (new OfferPause(node.folder().root()).isOn()) {
            terminal.out().println("offer: paused, as in the backup, until \"omerta node resume\"");
        }
        if (runsPolicy()) {
            terminal.out()
                    .println("policy: on, with the bounds of the backup; if you have changed them since, edit "
                            + node.folder().config() + " first, since no raise can be taken back");
        }
        terminal.out().println("start it only if the original does not run any more");
        return CliExit.HELD.code();
    }

    private boolean runsPolicy() {
        try {
            return NodeConfig.read(node.folder().config()).get(ConfigKey.POLICY);
        } catch (InvalidConfigException unusable) {
            return false; // the node will not start, and says why
        }
    }

    private static BootstrapPeer member(String text) {
        try {
            return BootstrapPeer.parse(text);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("--ask: " + e.getMessage(), e);
        }
    }
}
