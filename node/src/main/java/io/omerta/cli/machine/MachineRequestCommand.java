package io.omerta.cli.machine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Rents a machine. */
@Command(name = "request", description = "Rent a VM and wait until it is ready.", sortOptions = false)
final class MachineRequestCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private MachineDeskOptions desk;

    @Mixin
    private MachineWishOptions wish;

    @Mixin
    private MachineWaitOption wait;

    @Option(names = "--json", description = "Print JSON for programs to read.")
    private boolean json;

    MachineRequestCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        return desk.borrow(
                wait.addTo(wish.command(desk.folder(), terminal.err()::println)), terminal.err()::println, rented -> {
                    print(rented);
                    desk.keep(rented); // last, so that none is kept of which nobody has heard
                    return CliExit.HELD.code();
                });
    }

    private void print(JsonNode rented) {
        if (json) {
            terminal.out().println(rented.<ObjectNode>deepCopy().without("lent").toPrettyString());
        } else {
            String id = rented.path("id").asText();
            terminal.err().println("its provider can read the VM's memory: keep secrets out of it");
            terminal.err().println("next: omerta machine ssh " + id);
            terminal.out().println(id);
        }
    }
}
