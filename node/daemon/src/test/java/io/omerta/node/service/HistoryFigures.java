package io.omerta.node.service;

import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.database.StoreFolders;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.HostClock;
import io.omerta.node.ops.EventLog;
import io.omerta.protocol.v3.exchange.Download;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * What a {@link LongHistory} costs a live node: {@code start}, {@code download} or {@code unsealed}, with a number of statements. The measured node is a
 * process of its own, with this one's JVM options, and its figures are the CPU time of all its threads.
 */
public final class HistoryFigures {
    private HistoryFigures() {}

    public static void main(String[] args) throws Exception {
        switch (args.length == 0 ? "" : args[0]) {
            case "start" -> measure(false, args.length > 1 ? Integer.parseInt(args[1]) : 5_000_000);
            case "download" -> measure(true, args.length > 1 ? Integer.parseInt(args[1]) : 200_000);
            case "unsealed" -> measureUnsealed(args.length > 1 ? Integer.parseInt(args[1]) : 300_000);

            case "starting" -> start(new NodeFolder(Path.of(args[1])));
            case "downloading" -> download(new NodeFolder(Path.of(args[1])), Integer.parseInt(args[2]));
            default ->
                throw new IllegalArgumentException("give start, download or unsealed, and a number of statements");
        }
    }

    private static void measure(boolean downloads, int statements) throws Exception {
        Path root = Files.createTempDirectory("omerta-history-");
        try (V3Network net = new V3Network(root)) {
            LongHistory.write(founded(net), statements, downloads, made -> {
                if (made % 100_000 == 0) {
                    print("writing: %,d statements, %.0f CPU s", made, cpuSeconds());
                }
            });
            print(
                    "%,d statements take %,d MB",
                    statements, new StoreFolders(net.folder("founder").root()).bytes() / 1_000_000);
            if (downloads) {
                net.start("founder");
                run("downloading", net.invited("newcomer").root().toString(), "" + statements);
            } else {
                for (int again = 0; again < 3; again++) {
                    run("starting", net.folder("founder").root().toString());
                }
            }
        } finally {
            StoreFolders.remove(root);
        }
    }

    private static void measureUnsealed(int payments) throws Exception {
        Path root = Files.createTempDirectory("omerta-history-");
        try (V3Network net = new V3Network(root)) {
            LongHistory.writeUnsealed(founded(net), payments);
            run("starting", net.folder("founder").root().toString());
        } finally {
            StoreFolders.remove(root);
        }
    }

    private static NodeFolder founded(V3Network net) throws IOException, InterruptedException {
        RunningNode founder = net.create("founder");
        net.awaitBalance(founder, founder.peerId(), V3Network.GRANT_MICROS);
        net.stop(founder);
        return net.folder("founder");
    }

    private static void run(String... args) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElseThrow());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), HistoryFigures.class.getName()));
        command.addAll(List.of(args));
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new IllegalStateException("the measured node has failed");
        }
    }

    private static RunningNode node(NodeFolder folder) {
        return RunningNode.start(new RunningNode.Start(
                folder,
                NodeConfig.read(folder.config()),
                null,
                HostClock.system(),
                new EventLog(System.err, ConfigKey.LogLevel.WARN, ConfigKey.LogFormat.TEXT)));
    }

    /** Ready means that it has paid, and could answer a neighbour's first question. */
    private static void start(NodeFolder folder) {
        try (RunningNode node = node(folder)) {
            node.ledger().pay(PeerId.of(new byte[PeerId.BYTES]), 1);
            node.ledger().read(ledger -> ledger.node().archive().digest());
            print(
                    "ready after %.1f CPU s, with %d MiB of heap and %,d unsealed slots",
                    cpuSeconds(),
                    heapMib(),
                    node.ledger()
                            .read(ledger ->
                                    ledger.node().history().slots().unsealed().size()));
        }
    }

    private static void download(NodeFolder folder, int statements) throws InterruptedException {
        try (RunningNode node = node(folder)) {
            long before = 0;
            double since = cpuSeconds();
            for (int quarter = 1; quarter <= 4; quarter++) {
                long taken = await(node, (long) statements * quarter / 4);
                print("up to %,d statements: %,.0f for a CPU second", taken, (taken - before) / (cpuSeconds() - since));
                before = taken;
                since = cpuSeconds();
            }
            print("in all %.1f CPU s, and %d MiB of heap", cpuSeconds(), heapMib());
        }
    }

    /** Returns how many statements have come, which is the wanted number if the download is over. */
    private static long await(RunningNode node, long wanted) throws InterruptedException {
        while (true) {
            long taken = node.ledger()
                    .read(ledger -> ledger.node()
                            .links()
                            .download()
                            .map(Download::statements)
                            .orElse(ledger.node().history().ledger().accounts().size() < 100 ? 0 : wanted));
            if (taken >= wanted) {
                return taken;
            }
            Thread.sleep(200);
        }
    }

    private static double cpuSeconds() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
    }

    private static long heapMib() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20;
    }

    private static void print(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }
}
