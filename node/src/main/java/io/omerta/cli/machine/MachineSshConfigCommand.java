package io.omerta.cli.machine;

import io.omerta.cli.options.NodeFolderOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.folder.NodeFolder;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Prints the OpenSSH settings for all of a node's rented VMs. {@link MachineSsh} explains why host keys are not checked. */
@Command(
        name = "ssh-config",
        description = "Print settings for ssh, scp and sftp. With them, a rented VM is the host ID.omerta.",
        footer = {"", "Examples:", "  omerta machine ssh-config"},
        sortOptions = false)
final class MachineSshConfigCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private NodeFolderOptions node;

    MachineSshConfigCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        NodeFolder folder = node.folder();
        folder.requireNode();
        String key =
                folder.root().resolve("rented/ssh/id_ed25519").toAbsolutePath().toString();
        terminal.out().println("Host *" + SshProxy.DOMAIN);
        List.of(
                        "User root",
                        "IdentityFile \"" + key.replaceAll("[\"\\\\]", "\\\\$0").replace("%", "%%") + "\"",
                        "IdentitiesOnly yes",
                        "ForwardAgent no",
                        "StrictHostKeyChecking no",
                        "UserKnownHostsFile /dev/null",
                        "LogLevel ERROR",
                        "ServerAliveInterval 0",
                        "ProxyCommand " + MachineSsh.proxy(SshProxy.class, folder.machineSocket()) + " '%h' %p")
                .forEach(line -> terminal.out().println("    " + line));
        return CliExit.HELD.code();
    }
}
