package io.omerta.cli.machine;

import io.omerta.cli.options.NodeFolderOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.VmRequests;
import io.omerta.node.container.LayerCache;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.SavedImages;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.swarm.Jobs;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Deletes stored images. */
@Command(
        name = "remove",
        description = "Delete images, with the parts and layers that no other image uses.",
        footer = {"", "Examples:", "  omerta machine image remove python:3-slim"},
        sortOptions = false)
final class ImageRemoveCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Spec
    private CommandSpec spec;

    @Mixin
    private NodeFolderOptions node;

    @Parameters(paramLabel = "NAME", arity = "1..*", description = "As \"omerta machine image list\" shows it.")
    private List<String> names = new ArrayList<>();

    ImageRemoveCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        ImageStore store = MachineImageCommand.store(spec, node);
        SavedImages saved = new SavedImages(store);
        Set<String> stored = saved.allNames();
        for (String name : names) {
            if (!stored.contains(name)) {
                throw new InvalidInputException("there is no image \"" + name + "\", so nothing was removed; "
                        + (stored.isEmpty() ? "none is stored" : "the images are " + String.join(", ", stored)));
            }
        }
        for (String name : new TreeSet<>(names)) {
            terminal.out().println("removed " + name + ", which frees " + (remove(name, store) >> 20) + " MiB");
        }
        return CliExit.HELD.code();
    }

    /** A running node does it, since it knows whether a VM or job needs the image. Returns the bytes that were freed. */
    private long remove(String name, ImageStore store) throws IOException {
        DeskClient running;
        try {
            running = DeskClient.open(node.folder().machineSocket());
        } catch (IOException notRunning) {
            try {
                Jobs.requireUnused(node.folder().root().resolve(Jobs.FOLDER), name);
            } catch (IOException used) {
                throw new InvalidInputException(String.valueOf(used.getMessage()), used);
            }
            try (LayerCache layers = new LayerCache(store.layers(), terminal.err()::println)) {
                return new SavedImages(store).remove(name, layers);
            }
        }
        try (running) {
            return running.ask(new VmRequests.RemoveImage(name), terminal.err()::println)
                    .path("freed_bytes")
                    .asLong();
        } catch (RentException refused) {
            throw new InvalidInputException(String.valueOf(refused.getMessage()), refused);
        }
    }
}
