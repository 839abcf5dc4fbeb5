package io.omerta.node.udp.benchmark;

import static io.omerta.node.portmap.Namespace.ask;

import io.omerta.node.portmap.Namespace;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A tunnel stream, Linux CUBIC and Linux BBR, each on an emulated link of its own and all at once, so that load disturbs them alike.
 * An argument is a path, "MBIT,RTT_MS,QUEUE_MS,LOSS,REORDER,LATE_MS"; with "+cubic" after it, a CUBIC flow shares each link.
 */
final class GoodputFigures {
    private static final List<String> KINDS = List.of("omerta", "cubic", "bbr");
    private static final List<String> PATHS = List.of(
            "20,20,1000,0,0,0",
            "50,20,50,0,0,0",
            "50,250,250,0,0,0",
            "20,100,100,0.001,0,0",
            "20,100,100,0.02,0,0",
            "20,250,250,0.01,0,0",
            "20,20,50,0,0.05,30",
            "20,100,100,0,0,0+cubic",
            "20,100,20,0,0,0+cubic");
    private static final long WARM_UP_MILLIS = 12_000;
    private static final long MEASURED_MILLIS = 20_000;

    private final Process emulator;
    private final Process sender;
    private final Process receiver;
    private int nextPort = 7_000;

    private GoodputFigures(Namespace a, Namespace b, Path program) throws IOException {
        a.sh("gcc -std=c23 -O2 -o '" + program
                + "' node/src/test/c/link.c; echo 1 >/proc/sys/net/ipv4/tcp_no_metrics_save");
        emulator = a.start(List.of(program.toString(), "" + KINDS.size()));
        ask(emulator, "get 0"); // the devices exist once it answers
        for (int link = 0; link < KINDS.size(); link++) {
            // The destination chooses TCP's algorithm, for which Java has no socket option.
            a.sh("i=" + link + "; ip link set b$i netns " + b.pid()
                    + "; ip address add 198.18.$i.1/24 dev a$i; ip link set a$i txqueuelen 10000 up"
                    + "; ip route add 198.18.$i.2 dev a$i congctl cubic; ip route add 198.18.$i.3 dev a$i congctl bbr");
            b.sh("i=" + link + "; ip address add 198.18.$i.2/24 dev b$i; ip address add 198.18.$i.3/24 dev b$i"
                    + "; ip link set b$i txqueuelen 10000 up");
        }
        sender = a.java(GoodputHost.class, "-Xmx512m");
        receiver = b.java(GoodputHost.class, "-Xmx512m");
    }

    public static void main(String[] arguments) throws Exception {
        Path program = Files.createTempFile("omerta-link-", "");
        try (Namespace a = new Namespace();
                Namespace b = new Namespace()) {
            GoodputFigures figures = new GoodputFigures(a, b, program);
            figures.measure("50,20,50,0,0,0"); // for the JIT compiler
            System.out.println("Mbit/s (+ the competing flow's), queue drops, mean queueing delay");
            for (String path : arguments.length == 0 ? PATHS : List.of(arguments)) {
                System.out.printf(Locale.ROOT, "%-24s%s%n", path, figures.measure(path));
            }
        } finally {
            Files.delete(program);
        }
    }

    private int start(String kind, int link) throws IOException {
        String flow = kind + " 198.18." + link + (kind.equals("bbr") ? ".3 " : ".2 ") + nextPort;
        ask(receiver, "receive " + flow);
        ask(sender, "send " + flow);
        return nextPort++;
    }

    private String measure(String path) throws IOException, InterruptedException {
        List<List<Integer>> flows = new ArrayList<>();
        for (int link = 0; link < KINDS.size(); link++) {
            ask(emulator, "set " + link + " " + path.replace("+cubic", "").replace(',', ' '));
            int flow = start(KINDS.get(link), link);
            flows.add(path.endsWith("+cubic") ? List.of(flow, start("cubic", link)) : List.of(flow));
        }
        Thread.sleep(WARM_UP_MILLIS);
        sinceLastReading(flows);
        Thread.sleep(MEASURED_MILLIS);
        String result = sinceLastReading(flows);
        ask(sender, "stop");
        ask(receiver, "stop");
        return result;
    }

    private String sinceLastReading(List<List<Integer>> flows) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int link = 0; link < KINDS.size(); link++) {
            List<String> rates = new ArrayList<>();
            for (int port : flows.get(link)) {
                rates.add(ask(receiver, "rate " + port));
            }
            String[] counts = ask(emulator, "get " + link).split(" ", -1);
            double dropped = 100 * Double.parseDouble(counts[1]) / Double.parseDouble(counts[0]);
            line.append(String.format(
                    Locale.ROOT,
                    "%s %s, %.1f %%, %s ms | ",
                    KINDS.get(link),
                    String.join(" + ", rates),
                    dropped,
                    counts[2]));
        }
        return line + "load "
                + Math.round(ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }
}
