package io.omerta.cli.machine;

import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.VmRequests;
import io.omerta.node.ops.NodeRefusedException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Gives machines back. */
@Command(
        name = "release",
        description = "Release VMs. They are deleted, and you pay for the time that they ran.",
        sortOptions = false)
final class MachineReleaseCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private MachineDeskOptions desk;

    @Parameters(arity = "1..*", paramLabel = "ID", description = "The VM's id, or a prefix of it.")
    private List<String> ids = List.of();

    MachineReleaseCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Set<String> refusals = new LinkedHashSet<>();
        for (String id : ids) {
            try {
                String whole = desk.ask(new VmRequests.Release(id)).path("id").asText();
                terminal.err().println("released " + whole);
            } catch (NodeRefusedException e) {
                refusals.add(String.valueOf(e.getMessage())); // the others would go on costing money
            }
        }
        if (!refusals.isEmpty()) {
            throw new NodeRefusedException(String.join("\n", refusals));
        }
        return CliExit.HELD.code();
    }
}
