package io.omerta.cli.machine;

import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.node.rent.PortPipe;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lets other programs reach a machine without a port of this computer. */
@Command(
        name = "connect",
        description = "Lead standard input and output to a port of a machine: a ProxyCommand for ssh, rsync and git.",
        sortOptions = false)
final class MachineConnectCommand implements Callable<Integer> {
    @Mixin
    private MachineDeskOptions desk;

    @Parameters(index = "0", paramLabel = "ID", description = "Beginning of the machine's id.")
    private String id = "";

    @Parameters(index = "1", paramLabel = "PORT", description = "Of the machine; SSH has 22.")
    private int port;

    @Override
    public Integer call() throws IOException {
        MachineSsh found = MachineSsh.to(desk, id);
        return PortPipe.run(found.socket(), found.id(), port) == 0 ? CliExit.HELD.code() : CliExit.INVALID_INPUT.code();
    }
}
