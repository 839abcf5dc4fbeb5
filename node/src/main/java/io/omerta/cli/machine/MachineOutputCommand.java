package io.omerta.cli.machine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.VmRequests;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the output of a background command. */
@Command(
        name = "output",
        description = "Print a background command's output. Exits with its status if it has ended.",
        footer = {"", "Examples:", "  omerta machine output -f 3f2a 5c01d2e47b9a3f60"},
        sortOptions = false)
final class MachineOutputCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private MachineDeskOptions desk;

    @Parameters(index = "0", paramLabel = "ID", description = "The VM's id, or a prefix of it.")
    private String id = "";

    @Parameters(index = "1", paramLabel = "PROCESS", description = "What \"machine exec --background\" has printed.")
    private String process = "";

    @Option(
            names = {"-f", "--follow"},
            description = "Keep printing until it ends.")
    private boolean follows;

    MachineOutputCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        JsonNode piece = MissingNode.getInstance();
        do {
            piece = desk.ask(new VmRequests.ProcessOutput(
                    id,
                    process,
                    piece.path("next_offset").asLong(),
                    piece.path("next_error_offset").asLong(),
                    piece.path("running").asBoolean() && !piece.path("more").asBoolean() ? 1 : 0));
            terminal.out().stream().write(piece.path("out").binaryValue());
            terminal.err().stream().write(piece.path("err").binaryValue());
        } while (!terminal.out().stream().checkError()
                && (piece.path("more").asBoolean()
                        || (follows && piece.path("running").asBoolean())));
        if (piece.path("running").asBoolean()) {
            terminal.err().println("it still runs; -f follows it");
        }
        return piece.path("exit_code").asInt();
    }
}
