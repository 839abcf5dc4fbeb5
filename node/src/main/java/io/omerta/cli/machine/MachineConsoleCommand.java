package io.omerta.cli.machine;

import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.VmRequests;
import io.omerta.node.rent.socket.DeskClient;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows a machine's console. */
@Command(
        name = "console",
        description = "Show the last 64 KiB of a VM's console. Read it when SSH does not answer.",
        sortOptions = false)
final class MachineConsoleCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private MachineDeskOptions desk;

    @Parameters(paramLabel = "ID", description = "The VM's id, or a prefix of it.")
    private String id = "";

    MachineConsoleCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        String text = desk.ask(new VmRequests.Console(id)).path("text").asText();
        terminal.out().println(DeskClient.printable(text).stripTrailing());
        return CliExit.HELD.code();
    }
}
