package io.omerta.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Rents a machine. */
@Command(name = "request", description = "Rent a machine; ends when it can be used.", sortOptions = false)
final class MachineRequestCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private MachineDeskOptions desk;

    @Mixin
    private MachineWishOptions wish;

    @Option(names = "--json", description = "Print JSON for programs to read.")
    private boolean json;

    MachineRequestCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        JsonNode rented = desk.ask(wish.command(desk.folder().names()), terminal.err()::println);
        if (json) {
            terminal.out().println(rented.toPrettyString());
        } else {
            String id = rented.path("id").asText();
            terminal.err().println("its provider can read the machine's memory: keep what it must not see elsewhere");
            terminal.err().println("next: omerta machine ssh " + id);
            terminal.out().println(id);
        }
        return CliExit.HELD.code();
    }
}
