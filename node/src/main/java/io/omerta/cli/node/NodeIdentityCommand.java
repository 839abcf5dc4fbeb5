package io.omerta.cli.node;

import io.omerta.cli.options.NodeIdentityOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import java.security.SecureRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Makes the identity of a node that is made later. */
@Command(
        name = "identity",
        description =
                "Create a node's identity in advance. The steward can then admit its key; \"omerta node join\" creates its node later.",
        sortOptions = false)
final class NodeIdentityCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private NodeIdentityOptions node;

    NodeIdentityCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        terminal.out()
                .println("peer: "
                        + node.folder()
                                .prepare(node.newPassphrase(), new SecureRandom())
                                .toHex());
        return CliExit.HELD.code();
    }
}
