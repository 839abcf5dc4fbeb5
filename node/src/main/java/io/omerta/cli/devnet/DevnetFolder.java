package io.omerta.cli.devnet;

import io.omerta.cli.process.Interruption;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Where the nodes of a devnet are, as long as it lives. */
final class DevnetFolder {
    /** Lets nodes live in a folder; stops them before it ends, whatever happens. */
    @FunctionalInterface
    interface Devnets {
        /** Gives the exit code. */
        int run(Path folder) throws IOException, InterruptedException;
    }

    private DevnetFolder() {}

    /**
     * Lets nodes live. After Ctrl-C, too, nothing of them is left when the process goes.
     *
     * @param kept a folder that stays with what is in it; null for one that does not
     */
    static int use(Terminal terminal, @Nullable Path kept, Devnets devnets) throws IOException {
        return use(terminal, kept, false, devnets);
    }

    /** The same, but a temporary folder stays after a failure, for whoever looks into it. */
    static int useKeepingFailures(Terminal terminal, @Nullable Path kept, Devnets devnets) throws IOException {
        return use(terminal, kept, true, devnets);
    }

    private static int use(Terminal terminal, @Nullable Path kept, boolean keepsFailures, Devnets devnets)
            throws IOException {
        try (Interruption interruption = new Interruption(terminal, Thread.currentThread())) {
            Path folder = kept == null ? Files.createTempDirectory("omerta-devnet-") : create(kept);
            boolean hasFailed = true;
            try {
                int status = devnets.run(folder);
                hasFailed = status != CliExit.HELD.code();
                return status;
            } catch (InterruptedException e) {
                hasFailed = false;
                terminal.err().println("interrupted; the nodes have stopped");
                return CliExit.INTERRUPTED.code();
            } finally {
                if (keepsFailures && hasFailed) {
                    terminal.err().println("the nodes' folders and logs are kept in " + folder);
                } else if (kept == null) {
                    delete(folder);
                }
            }
        }
    }

    private static Path create(Path folder) {
        try {
            return Files.createDirectories(folder);
        } catch (IOException e) {
            throw InvalidInputException.ofFile(folder + " cannot be the folder of --data", e);
        }
    }

    private static void delete(Path folder) throws IOException {
        List<Path> content;
        try (Stream<Path> all = Files.walk(folder)) {
            content = all.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path each : content) {
            Files.delete(each);
        }
    }
}
