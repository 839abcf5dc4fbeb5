package io.omerta.scenarios.run;

import io.omerta.scenarios.model.Scenario;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/** CPU time with queues over that without, where no link is busy: {@code .ci/bench queues [PAIRS [NAME]]}. */
public final class QueueCost {
    private static final int WARM_UP_PAIRS = 3;
    private static final String PING =
            "duration: 1000 s\nnetwork: {preset: omerta, nodes: 1000}\nworkload: {type: ping}\n";
    private static final Map<String, String> CASES = new TreeMap<>(Map.of(
            "ping",
            PING,
            "ping-fault",
            PING + "faults: [{type: crash, at: 1 s, duration: 1 s, nodes: [node_1]}]\n",
            "swim",
            "duration: 600 s\nnetwork: {preset: omerta, nodes: 500, loss: off}\nworkload: {type: swim}\n",
            "sessions",
            "duration: 1 h\nnetwork: {preset: omerta, nodes: 20}\nworkload: {type: sessions, sessions: 100}\n"));

    private QueueCost() {}

    public static void main(String[] arguments) {
        int pairs = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 9;
        CASES.forEach((name, text) -> {
            if (arguments.length < 2 || arguments[1].equals(name)) {
                measure(name, "schema_version: 3\nreplications: 1\n" + text, pairs);
            }
        });
    }

    private static void measure(String name, String text, int pairs) {
        Scenario queued = Runs.scenario(text);
        Scenario free = Runs.scenario(text, "network.contention=none");
        double[] ratios = new double[pairs];
        double seconds = 0;
        for (int pair = -WARM_UP_PAIRS; pair < pairs; pair++) {
            seconds = cpuSeconds(free);
            ratios[Math.max(0, pair)] = cpuSeconds(queued) / seconds;
        }
        Arrays.sort(ratios);
        System.out.printf(
                "%-10s median %.2f, from %.2f to %.2f; %.2f CPU s without queues%n",
                name, ratios[pairs / 2], ratios[0], ratios[pairs - 1], seconds);
    }

    /** Of the whole process, so that garbage collection counts. */
    private static double cpuSeconds(Scenario scenario) {
        long before = cpuNanos();
        Runs.run(scenario);
        return (cpuNanos() - before) / 1e9;
    }

    private static long cpuNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }
}
