package io.omerta.cli.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.options.NodeIdentityOptions;
import io.omerta.cli.process.LibraryLogging;
import io.omerta.cli.process.OpenJars;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.api.NodeRequests;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.ConfigKey.LogLevel;
import io.omerta.node.config.InvalidConfigException;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.HostClock;
import io.omerta.node.identity.InvalidIdentityException;
import io.omerta.node.login.LoginStart;
import io.omerta.node.ops.EventLog;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.page.OwnerPage;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.service.RunningNode;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import sun.misc.Signal;

/** Runs a node until it is stopped. */
@Command(
        name = "start",
        description = "Run a node until \"omerta node stop\" or a signal. It logs to standard error.",
        sortOptions = false)
final class NodeStartCommand implements Callable<Integer> {
    /** Of a stack trace, in one line of the log. */
    private static final int FRAMES = 12;

    private final Terminal terminal;

    @Mixin
    private NodeIdentityOptions node;

    @Option(names = "--detach", description = "Run in the background and log to node.log in the node's folder.")
    private boolean detach;

    NodeStartCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        NodeFolder folder = node.folder();
        NodeConfig config = NodeConfig.read(folder.config());
        if (detach) {
            int status = ConnectionNotice.afterStart(node, terminal);
            warnIfEmulated(folder);
            return status;
        }
        EventLog log = new EventLog(
                terminal.err().stream(), config.get(ConfigKey.LOG_LEVEL), config.get(ConfigKey.LOG_FORMAT));
        OpenJars.hold(ClassLoader.getSystemClassLoader());
        LibraryLogging.into(log::warn);
        char[] passphrase = node.passphrase();
        try {
            LoginStart.of(folder.root()).followInstallation();
        } catch (IOException e) {
            log.warn("the start at login names another installation", "why", FileTrouble.describe(e));
        }
        try (OwnerPage page = new OwnerPage(folder, new BackupProcess(folder, passphrase))) {
            while (run(new RunningNode.Start(folder, config, passphrase, HostClock.system(), log), page)) {
                config = NodeConfig.read(folder.config());
            }
            return CliExit.HELD.code();
        } catch (NodeRefusedException e) {
            log.log(LogLevel.ERROR, String.valueOf(e.getMessage()));
            return (e.isPassing() ? CliExit.TRY_AGAIN : CliExit.INVALID_INPUT).code();
        } catch (InvalidIdentityException | InvalidConfigException | InvalidInputException e) {
            throw e;
        } catch (RuntimeException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            log.log(
                    LogLevel.ERROR,
                    "internal error; please report it",
                    "what",
                    cause.toString(),
                    "where",
                    Arrays.stream(cause.getStackTrace())
                            .limit(FRAMES)
                            .map(StackTraceElement::toString)
                            .collect(Collectors.joining(" < ")));
            return CliExit.INTERNAL_ERROR.code();
        }
    }

    /** The log of a detached node is out of sight. */
    private void warnIfEmulated(NodeFolder folder) {
        try {
            for (JsonNode warning : DeskClient.ask(folder.machineSocket(), new NodeRequests.Status())
                    .path("warnings")) {
                if (warning.asText().startsWith("VMs are emulated")) {
                    terminal.err().println("warning: " + warning.asText());
                }
            }
        } catch (IOException | RentException stopped) {
            // The reason has been printed.
        }
    }

    /** Returns whether the node wants to be started again. */
    private static boolean run(RunningNode.Start start, OwnerPage page) throws InterruptedException {
        try (RunningNode running = RunningNode.start(start, page::addresses)) {
            Thread onSignal = new Thread(running::leave, "stop");
            Runtime.getRuntime().addShutdownHook(onSignal);
            Signal.handle(new Signal("HUP"), signal -> reload(running, start.log()));
            running.awaitEnd();
            running.leave();
            Runtime.getRuntime().removeShutdownHook(onSignal);
            return running.isToRestart();
        }
    }

    private static void reload(RunningNode running, EventLog log) {
        try {
            running.reload();
        } catch (InvalidConfigException e) {
            log.warn("not reloaded", "because", String.valueOf(e.getMessage()));
        }
    }
}
