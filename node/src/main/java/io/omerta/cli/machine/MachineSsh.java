package io.omerta.cli.machine;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.options.MachineDeskOptions;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.StandardOutput;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.VmRequests;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.RentedMachines;
import io.omerta.node.rent.shell.MachineShell;
import io.omerta.node.rent.shell.VmCall;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.rent.socket.PortPipe;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Speaks with a machine by the system's {@code ssh}, which goes through the node's own socket: no port is open that other users
 * of this computer could use. Host keys are not checked: the mesh has proved who the provider is, and a provider can read its
 * machines' memory anyway.
 */
public record MachineSsh(Path socket, String id, String key) {
    /** The exit code of {@code ssh} when its connection fails. */
    static final int BROKEN = 255;

    /** What a shell reports of a program that has written to a pipe without a reader. */
    private static final int NOBODY_READS = 141;

    private static final long LOOK_SECONDS = 2;

    static MachineSsh to(MachineDeskOptions desk, String id) {
        JsonNode found = desk.ask(new VmRequests.Find(id));
        return new MachineSsh(
                desk.folder().machineSocket(),
                found.path("id").asText(),
                found.path("key").asText());
    }

    /** {@code ssh} runs its ProxyCommand through $SHELL, which for a service account refuses all commands. */
    public ProcessBuilder process(boolean terminal, List<String> remote) {
        ProcessBuilder builder = new ProcessBuilder(command(terminal, remote));
        builder.environment().put("SHELL", "/bin/sh");
        return builder;
    }

    private List<String> command(boolean terminal, List<String> remote) {
        List<String> command = new ArrayList<>(List.of(
                "ssh",
                "-F",
                "none",
                "-i",
                key,
                "-o",
                "IdentitiesOnly=yes",
                "-o",
                "BatchMode=yes",
                "-o",
                "LogLevel=ERROR",
                "-o",
                "StrictHostKeyChecking=no",
                "-o",
                "UserKnownHostsFile=/dev/null",
                "-o",
                "ServerAliveInterval=0",
                "-o",
                "ProxyCommand=" + proxy(PortPipe.class, socket) + " " + id + " 22",
                terminal ? "-t" : "-T",
                "root@" + id));
        if (!remote.isEmpty()) {
            command.add("--");
            command.addAll(remote);
        }
        return command;
    }

    /** The start of a {@code ProxyCommand} that runs a main class with the node's socket. */
    static String proxy(Class<?> main, Path socket) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return String.join(
                        " ",
                        RentedMachines.quoted(java),
                        "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xshare:auto -Xmx32m -cp",
                        RentedMachines.quoted(classPath()),
                        main.getName(),
                        RentedMachines.quoted(socket.toAbsolutePath().toString()))
                .replace("%", "%%");
    }

    /** With absolute paths: {@code ssh} may run it elsewhere. */
    private static String classPath() {
        List<String> parts = new ArrayList<>();
        for (String part : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            parts.add(Path.of(part).toAbsolutePath().toString());
        }
        return String.join(File.pathSeparator, parts);
    }

    /** Runs a line of the machine's shell. It ends when the VM is lost. */
    int execute(String line, Terminal here) throws InterruptedException {
        try (VmCall call = VmCall.begin(socket, id, 0, toldAlready -> {})) {
            int exitCode = run(false, List.of(carriable(RentedMachines.awaited(line), call)), here, call::onLoss);
            if (exitCode != 0) {
                call.requireUncut();
            }
            if (exitCode == BROKEN) {
                call.explainBreak();
            }
            return exitCode;
        }
    }

    /** Opens a shell, which waits through outages: its user sees them. */
    int shell(Terminal here) throws InterruptedException {
        int exitCode = run(true, List.of(), here, cut -> {});
        if (exitCode == BROKEN) {
            try (VmCall call = VmCall.begin(socket, id, 0, here.err()::println)) {
                call.explainBreak();
            }
        }
        return exitCode;
    }

    /** Ends {@code ssh} with its ProxyCommand, which holds its standard error open. */
    static void cut(Process ssh) {
        List<ProcessHandle> proxies = ssh.descendants().toList();
        ssh.toHandle().destroyForcibly();
        proxies.forEach(ProcessHandle::destroyForcibly);
    }

    /** A line of any length as {@code ssh} can carry it, for one use. */
    String carriable(String line, VmCall call) {
        if (!MachineShell.isTooLong(line)) {
            return line;
        }
        try (MachineShell shell = MachineShell.open(socket, id, call::onLoss)) {
            return shell.store(line);
        } catch (IOException | RentException e) {
            call.requireUncut();
            throw new NodeRefusedException(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Runs {@code ssh} with this program's input and output; gives its exit code. Says if the machine falls silent.
     *
     * @param terminal whether the machine's side gets one
     */
    private int run(boolean terminal, List<String> remote, Terminal here, Consumer<Runnable> cuts)
            throws InterruptedException {
        Consumer<String> say = here.err()::println;
        ProcessBuilder builder = process(terminal, remote).inheritIO();
        if (!terminal && !here.out().interactive()) {
            // Left to itself, ssh drops without a word what a full file or a reader that has gone does not take.
            builder.redirectOutput(ProcessBuilder.Redirect.PIPE);
        }
        Process ssh;
        try {
            ssh = builder.start();
        } catch (IOException e) {
            throw new NodeRefusedException(
                    "ssh is not installed; on Debian and Ubuntu run \"apt-get install openssh-client\"", e);
        }
        cuts.accept(() -> cut(ssh));
        CompletableFuture<Optional<IOException>> output =
                CompletableFuture.supplyAsync(() -> passOn(ssh), work -> new Thread(work, "output of ssh").start());
        MachineSilence silence = new MachineSilence(id);
        while (!ssh.waitFor(LOOK_SECONDS, TimeUnit.SECONDS)) {
            try {
                // On a terminal that ssh has taken over, a line does not begin at the margin by itself.
                silence.news(DeskClient.rented(socket))
                        .ifPresent(news -> say.accept(terminal ? "\r\n" + news + "\r" : news));
            } catch (IOException | RentException e) {
                // A node that has stopped ends the connection too.
            }
        }
        Optional<IOException> lost = output.join();
        if (lost.isPresent() && StandardOutput.hasReader()) {
            return NOBODY_READS;
        }
        if (lost.isPresent()) {
            say.accept("error: " + StandardOutput.cutOff(lost.get()));
            return CliExit.INVALID_INPUT.code();
        }
        int exitCode = ssh.exitValue();
        if (exitCode == BROKEN) {
            try {
                JsonNode unused = DeskClient.rented(socket);
            } catch (IOException | RentException e) {
                say.accept("the node has stopped, through which the VM is reached");
            }
        }
        return exitCode;
    }

    /** Until it ends; {@code ssh} is ended if it cannot be written. Gives why not. */
    private static Optional<IOException> passOn(Process ssh) {
        try (InputStream from = ssh.getInputStream()) {
            StandardOutput.copy(from);
            return Optional.empty();
        } catch (ClosedChannelException ending) {
            return Optional.empty(); // this program is ended from outside
        } catch (IOException lost) {
            ssh.destroy();
            return Optional.of(lost);
        }
    }
}
