package io.omerta.cli.machine;

import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.node.rent.socket.PortPipe;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lets other programs reach a machine without a port of this computer. */
@Command(
        name = "connect",
        description =
                "Connect standard input and output to a port of a VM. Use it as a ProxyCommand for ssh, rsync and git.",
        sortOptions = false)
final class MachineConnectCommand implements Callable<Integer> {
    @Mixin
    private MachineDeskOptions desk;

    @Parameters(index = "0", paramLabel = "ID", description = "The VM's id, or a prefix of it.")
    private String id = "";

    @Parameters(index = "1", paramLabel = "PORT", description = "Port of the VM, such as 22 for SSH.")
    private int port;

    @Override
    public Integer call() throws IOException {
        MachineSsh found = MachineSsh.to(desk, id);
        return PortPipe.run(found.socket(), found.id(), port) == 0 ? CliExit.HELD.code() : CliExit.INVALID_INPUT.code();
    }
}
