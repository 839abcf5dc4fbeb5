package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.config.ConfigKey.LogFormat;
import io.omerta.node.config.ConfigKey.LogLevel;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.HostClock;
import io.omerta.node.ops.EventLog;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.protocol.peer.v3.LedgerCommand;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** Runs the node of a folder, which pays a micro-credit again and again, if it has money, until it is killed. */
final class NodeProcess {
    /** With which it ends if it wants to be started again, as the service of a node does. */
    static final int TRY_AGAIN = 75;

    private NodeProcess() {}

    /** The classpath of this test without the modules that a node must do without. */
    private static String slimClasspath() {
        String slim = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.matches(
                        ".*[/\\\\](sim-[a-z]+|scenarios|reports)[/\\\\].*|.*(dsol|jfreechart|picocli|elk).*"))
                .collect(Collectors.joining(File.pathSeparator));
        assertTrue(slim.contains("protocol"), slim);
        return slim;
    }

    /** Starts it with nothing of the simulator on its classpath. */
    static Process start(NodeFolder folder, Path log, String... javaOptions) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1"));
        words.addAll(List.of(javaOptions));
        words.addAll(List.of(
                "-cp",
                slimClasspath(),
                NodeProcess.class.getName(),
                folder.root().toString()));
        return new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
    }

    /** @param arguments the folder */
    public static void main(String[] arguments) throws InterruptedException {
        NodeFolder folder = new NodeFolder(Path.of(arguments[0]));
        RunningNode node = RunningNode.start(new RunningNode.Start(
                folder,
                NodeConfig.read(folder.config()),
                null,
                HostClock.system(),
                new EventLog(System.err, LogLevel.INFO, LogFormat.TEXT)));
        Thread watching = new Thread(NodeProcess::endWithTheTest, "watching");
        watching.setDaemon(true);
        watching.start();
        Thread paying = new Thread(() -> pay(node), "paying");
        paying.setDaemon(true);
        paying.start();
        try {
            node.awaitEnd();
        } catch (NodeRefusedException e) {
            System.err.println(e.getMessage());
            System.exit(e.isPassing() ? TRY_AGAIN : 1);
        }
    }

    private static void endWithTheTest() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException gone) {
            // as below
        }
        Runtime.getRuntime().halt(1);
    }

    private static void pay(RunningNode node) {
        while (true) {
            node.peer().command(new LedgerCommand.Pay(CrashScript.PAYEE, 1).toInput());
            LockSupport.parkNanos(100_000_000);
        }
    }
}
