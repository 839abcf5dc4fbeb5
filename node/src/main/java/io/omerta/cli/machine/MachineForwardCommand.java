package io.omerta.cli.machine;

import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.VmRequests;
import io.omerta.scenarios.model.InvalidInputException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Opens a port of this computer that leads to a machine. */
@Command(
        name = "forward",
        description = "Forward a local port to a VM. This lasts until the VM ends or the node stops.",
        sortOptions = false)
final class MachineForwardCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private MachineDeskOptions desk;

    @Parameters(index = "0", paramLabel = "ID", description = "The VM's id, or a prefix of it.")
    private String id = "";

    @Parameters(
            index = "1",
            paramLabel = "PORT:PORT",
            description = "The local port (0 for any free one) and the VM's port.")
    private String ports = "";

    @Option(names = "--close", description = "Stop forwarding the local port; the VM's port may be omitted.")
    private boolean close;

    MachineForwardCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (!ports.matches("[0-9]{1,5}(:[0-9]{1,5})" + (close ? "?" : ""))) {
            throw new InvalidInputException("two ports are written like 8080:80, not \"" + ports + "\"");
        }
        String[] each = ports.split(":", -1);
        if (close) {
            desk.ask(new VmRequests.CloseForward(id, Integer.parseInt(each[0])));
            terminal.out().println("closed 127.0.0.1:" + each[0]);
            return CliExit.HELD.code();
        }
        int port = desk.ask(new VmRequests.Forward(id, Integer.parseInt(each[1]), Integer.parseInt(each[0])))
                .path("port")
                .asInt();
        terminal.out().println("127.0.0.1:" + port);
        return CliExit.HELD.code();
    }
}
