package io.omerta.cli.machine;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.process.EndHook;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.VmRequests;
import io.omerta.node.api.VmRequests.Rent;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.scenarios.model.InvalidInputException;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Rents a machine for one command. */
@Command(
        name = "run",
        description = "Rent a VM, run a command on it and release it. Exits with the command's status.",
        sortOptions = false)
final class MachineRunCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Spec
    private CommandSpec spec;

    @Mixin
    private MachineDeskOptions desk;

    @Mixin
    private MachineWishOptions wish;

    @Mixin
    private MachineWaitOption wait;

    @Mixin
    private CommandContextOptions context;

    @Option(
            names = "--entrypoint",
            paramLabel = "PROGRAM",
            description = "Replaces a container image's Entrypoint and Cmd; '' for no program.")
    private @Nullable String entrypoint;

    @Parameters(
            arity = "0..*",
            paramLabel = "COMMAND",
            description =
                    "The command, after -- (default: a container image's Entrypoint and Cmd). A single argument is run by the shell.")
    private List<String> command = List.of();

    MachineRunCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        Rent request = wait.addTo(wish.command(desk.folder(), terminal.err()::println));
        String image = request.image();
        String line = ContainerImages.start(desk.folder(), image)
                .line(command.isEmpty() ? null : RemoteCommand.line(spec, command), entrypoint)
                .map(context::around)
                .orElseThrow(
                        () -> new InvalidInputException("COMMAND is missing, and no Entrypoint or Cmd of an image \""
                                + image + "\" applies; give one, as in \"omerta machine run -- uname -a\""));
        return desk.borrow(request, terminal.err()::println, rented -> runOn(rented, line));
    }

    private int runOn(JsonNode rented, String line) throws InterruptedException {
        String id = rented.path("id").asText();
        EndHook release = EndHook.add(() -> release(id));
        int exitCode = MachineSsh.to(desk, id).execute(line, terminal);
        release.remove();
        release(id);
        return exitCode;
    }

    /** At once, so that the next command finds its place free. */
    private void release(String id) {
        try {
            desk.ask(new VmRequests.Release(id));
        } catch (NodeRefusedException stopped) {
            terminal.err().println("the VM " + id + " is released when the node runs again");
        }
    }
}
