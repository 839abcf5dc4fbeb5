package io.omerta.cli.machine;

import io.omerta.node.api.TaskPlan;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.shell.GuestCommand;
import io.omerta.scenarios.model.InvalidInputException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Where a command runs on a VM, and with which variables. */
final class CommandContextOptions {
    @Option(names = "--cwd", paramLabel = "DIR", description = "The command's working directory on the VM.")
    private String folder = "";

    @Option(names = "--env", paramLabel = "NAME=VALUE", description = "A variable for the command; may be repeated.")
    private List<String> variables = new ArrayList<>();

    String around(String line) {
        try {
            return GuestCommand.within(folder, TaskPlan.variables(variables), line);
        } catch (RentException | IllegalArgumentException e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        }
    }
}
