package io.omerta.cli.machine;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.VmRequests;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Kills a background command. */
@Command(
        name = "kill",
        description = "Kill a background command with its child processes. Its output stays readable.",
        footer = {"", "Examples:", "  omerta machine kill 3f2a 5c01d2e47b9a3f60"},
        sortOptions = false)
final class MachineKillCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private MachineDeskOptions desk;

    @Parameters(index = "0", paramLabel = "ID", description = "The VM's id, or a prefix of it.")
    private String id = "";

    @Parameters(index = "1", paramLabel = "PROCESS", description = "What \"machine exec --background\" has printed.")
    private String process = "";

    MachineKillCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        JsonNode ended = desk.ask(new VmRequests.KillProcess(id, process));
        terminal.out().println("it has ended with status " + ended.path("exit_code"));
        return CliExit.HELD.code();
    }
}
