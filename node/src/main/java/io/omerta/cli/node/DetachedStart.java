package io.omerta.cli.node;

import io.omerta.cli.options.NodeIdentityOptions;
import io.omerta.cli.process.ThisProgram;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.VmRequests;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.link.AddressText;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Starts a node in a process that outlives the terminal, and waits until it takes commands. */
public record DetachedStart(NodeIdentityOptions node, NodeConfig config, Terminal terminal) {
    private static final long START_SECONDS = 120;
    private static final long JOIN_SECONDS = 30;

    /** macOS has no setsid. The node survives SIGHUP by itself. */
    private static final String IN_OWN_SESSION = "command -v setsid >/dev/null && exec setsid \"$@\"; exec \"$@\"";

    /** Returns the node's exit status if it does not start. */
    int run() throws InterruptedException {
        NodeFolder folder = node.folder();
        folder.requireNode();
        if (folder.isInUse()) {
            throw new InvalidInputException(
                    folder.root() + ": the node is running already; see \"omerta node status\"");
        }
        Path log = log(folder);
        try {
            Process process = spawn(folder, node.passphrase());
            boolean ready = await(process, START_SECONDS, () -> listens(folder.machineSocket()));
            if (ready && (folder.wasInvited() || config.get(ConfigKey.MACHINES) == ConfigKey.MachineKind.QEMU)) {
                ready = await(process, JOIN_SECONDS, () -> canRent(folder.machineSocket()));
            }
            if (!process.isAlive()) {
                terminal.err().println(Files.readString(log).strip());
                return process.exitValue();
            }
            terminal.out().println("started: process " + process.pid() + ", log " + log);
            config.get(ConfigKey.HTTP)
                    .filter(at -> config.get(ConfigKey.STATUS_PAGE))
                    .ifPresent(at -> terminal.out().println("status page: http://" + AddressText.of(at) + "/"));
            terminal.out().println("your page: run \"omerta open\"");
            if (!ready) {
                terminal.err().println("the node is not ready yet; \"omerta node status\" says what it waits for");
            }
            return CliExit.HELD.code();
        } catch (IOException e) {
            throw new InvalidInputException("cannot start the node: " + FileTrouble.describe(e), e);
        }
    }

    public static Path log(NodeFolder folder) {
        return folder.root().resolve("node.log");
    }

    /** The same command, for a process that outlives the terminal. */
    static List<String> inOwnSession(List<String> words) {
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", IN_OWN_SESSION, "omerta"));
        command.addAll(words);
        return command;
    }

    /** The node reads the passphrase from its standard input. */
    public static Process spawn(NodeFolder folder, char @Nullable [] passphrase, String... javaOptions)
            throws IOException {
        Path log = log(folder);
        if (Files.exists(log)) {
            DurableFile.rename(log, log.resolveSibling("node.log.earlier"));
        }
        List<String> java = new ArrayList<>(ThisProgram.words());
        java.addAll(1, List.of(javaOptions));
        List<String> command = inOwnSession(java);
        command.addAll(List.of("node", "start", "--data=" + folder.root()));
        if (passphrase != null) {
            command.add("--passphrase-file=/dev/stdin");
        }
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        try (Writer input = process.outputWriter(StandardCharsets.UTF_8)) {
            if (passphrase != null) {
                input.write(passphrase);
            }
        }
        return process;
    }

    /** The file alone may be left from a crash. */
    private static boolean listens(Path socket) {
        try {
            DeskClient.open(socket).close();
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    private static boolean canRent(Path socket) {
        try {
            return DeskClient.ask(socket, new VmRequests.Version())
                    .path("ready")
                    .asBoolean();
        } catch (IOException notYet) {
            return false;
        }
    }

    private boolean await(Process process, long seconds, BooleanSupplier condition) throws InterruptedException {
        long began = System.nanoTime();
        boolean hasTold = false;
        while (System.nanoTime() - began < TimeUnit.SECONDS.toNanos(seconds)
                && !process.waitFor(100, TimeUnit.MILLISECONDS)) {
            if (condition.getAsBoolean()) {
                return true;
            }
            if (!hasTold && System.nanoTime() - began > TimeUnit.SECONDS.toNanos(10)) {
                hasTold = true;
                terminal.err().println("waiting up to " + seconds + " s for the node to start and reach its network");
            }
        }
        return false;
    }
}
