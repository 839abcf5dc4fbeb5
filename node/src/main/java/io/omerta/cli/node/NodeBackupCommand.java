package io.omerta.cli.node;

import io.omerta.cli.options.NodeIdentityOptions;
import io.omerta.cli.process.TidyEnd;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.maintenance.NodeBackup;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Copies a node into one file. */
@Command(
        name = "backup",
        description = "Back up a running or stopped node to one file. The file contains the node's keys.",
        sortOptions = false)
final class NodeBackupCommand implements Callable<Integer>, TidyEnd.Wanted {
    private final Terminal terminal;

    @Parameters(index = "0", paramLabel = "FILE", description = "The file to create.")
    private Path file = Path.of("");

    @Mixin
    private NodeIdentityOptions node;

    @Option(
            names = "--seal-file",
            paramLabel = "FILE",
            description = "Encrypt the backup with the first line of this file (default: no encryption).")
    private @Nullable Path sealFile;

    NodeBackupCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        long bytes = NodeBackup.write(
                node.folder(),
                file.toAbsolutePath(),
                node.passphrase(),
                NodeIdentityOptions.sealing(sealFile),
                warning -> terminal.err().println("warning: " + warning));
        terminal.out().println("backup: " + file + ", " + bytes + " bytes");
        return CliExit.HELD.code();
    }
}
