package io.omerta.cli.machine;

import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.process.TidyEnd;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.VmRequests;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs a command on a machine. */
@Command(
        name = "exec",
        description = "Run a command on a VM. Its input, output and exit status are passed through.",
        sortOptions = false)
final class MachineExecCommand implements Callable<Integer>, TidyEnd.Wanted {
    private final Terminal terminal;

    @Spec
    private CommandSpec spec;

    @Mixin
    private MachineDeskOptions desk;

    @Mixin
    private CommandContextOptions context;

    @Option(
            names = "--background",
            description = "Start it without input, and print its name for \"machine output\" and \"machine kill\".")
    private boolean isBackground;

    @Parameters(index = "0", paramLabel = "ID", description = "The VM's id, or a prefix of it.")
    private String id = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "COMMAND",
            description = "The command, after --. A single argument is run by the shell.")
    private List<String> command = List.of();

    MachineExecCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        String line = context.around(RemoteCommand.line(spec, command));
        if (!isBackground) {
            return MachineSsh.to(desk, id).execute(line, terminal);
        }
        terminal.out()
                .println(desk.ask(new VmRequests.Exec(id, line, new byte[0], 0, "", Map.of(), true))
                        .path("process")
                        .asText());
        return CliExit.HELD.code();
    }
}
