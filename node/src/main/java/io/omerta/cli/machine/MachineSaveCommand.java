package io.omerta.cli.machine;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.VmRequests;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Saves a VM's files as an image. */
@Command(
        name = "save",
        description = "Save a VM's files as an image on this computer. Later VMs and jobs start from it with --image.",
        footer = {"", "Examples:", "  omerta machine save 3f2a prepared"},
        sortOptions = false)
final class MachineSaveCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private MachineDeskOptions desk;

    @Parameters(index = "0", paramLabel = "ID", description = "The VM's id, or a prefix of it.")
    private String id = "";

    @Parameters(index = "1", paramLabel = "NAME", description = "The new image's name.")
    private String name = "";

    @Option(names = "--note", paramLabel = "TEXT", description = "What is in it, for the list of images.")
    private String note = "";

    MachineSaveCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        JsonNode image = desk.ask(new VmRequests.SaveImage(id, name, note, ""), terminal.err()::println);
        terminal.out()
                .println("saved " + name + ": "
                        + Math.ceilDiv(image.path("saved_bytes").asLong(), 1 << 20) + " MiB of changes to "
                        + image.path("saved_from").asText());
        return CliExit.HELD.code();
    }
}
