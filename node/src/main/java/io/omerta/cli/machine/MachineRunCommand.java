package io.omerta.cli.machine;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.process.EndHook;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.rent.DeskClient;
import io.omerta.node.service.NodeRefusedException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Rents a machine for one command. */
@Command(
        name = "run",
        description = "Rent a machine, run a command on it and give it back. The exit code is the command's.",
        sortOptions = false)
final class MachineRunCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Spec
    private CommandSpec spec;

    @Mixin
    private MachineDeskOptions desk;

    @Mixin
    private MachineWishOptions wish;

    @Parameters(arity = "1..*", paramLabel = "COMMAND", description = "After --; one word is a line for the shell.")
    private List<String> command = List.of();

    MachineRunCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        return desk.borrow(wish.command(desk.folder(), terminal.err()::println), terminal.err()::println, this::runOn);
    }

    private int runOn(JsonNode rented) throws InterruptedException {
        String id = rented.path("id").asText();
        EndHook release = EndHook.add(() -> release(id));
        int exitCode = MachineSsh.to(desk, id).execute(RemoteCommand.line(spec, command), terminal);
        release.remove();
        release(id);
        return exitCode;
    }

    /** At once, so that the next command finds its place free. */
    private void release(String id) {
        try {
            desk.ask(DeskClient.command("release").put("id", id));
        } catch (NodeRefusedException stopped) {
            terminal.err().println("the machine " + id + " is given back when the node runs again");
        }
    }
}
