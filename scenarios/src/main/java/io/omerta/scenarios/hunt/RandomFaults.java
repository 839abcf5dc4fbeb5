package io.omerta.scenarios.hunt;

import io.omerta.sim.random.RandomStream;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** Draws faults for the nodes and times of a scenario; each as YAML. */
final class RandomFaults {
    private static final List<String> KINDS = List.of(
            "partition",
            "crash",
            "pause",
            "clog",
            "slow",
            "loss",
            "duplicate",
            "reorder",
            "clock",
            "partition",
            "crash");
    private static final long SHORTEST_MILLIS = 100;

    private final List<String> nodes;
    private final boolean hasOthers;
    private final long busyMillis;
    private final long wholeMillis;
    private final long longestMillis;
    private final RandomStream stream;

    /**
     * @param nodes ids
     * @param hasOthers whether the network has many more
     * @param busyNanos until when something begins
     * @param wholeNanos when all is over
     * @param longestNanos the longest time for which the network may fail; crashes may last longer
     */
    RandomFaults(
            List<String> nodes,
            boolean hasOthers,
            long busyNanos,
            long wholeNanos,
            long longestNanos,
            RandomStream stream) {
        this.longestMillis = TimeUnit.NANOSECONDS.toMillis(longestNanos);
        this.nodes = nodes;
        this.hasOthers = hasOthers;
        this.busyMillis = Math.max(1, TimeUnit.NANOSECONDS.toMillis(busyNanos));
        this.wholeMillis = Math.max(2 * SHORTEST_MILLIS, TimeUnit.NANOSECONDS.toMillis(wholeNanos));
        this.stream = stream;
    }

    String next() {
        String kind = KINDS.get(stream.nextInt(KINDS.size()));
        long at = (long) (stream.nextDouble() * (stream.nextInt(3) > 0 ? busyMillis : wholeMillis));
        double span = StrictMath.log((double) wholeMillis / SHORTEST_MILLIS);
        long drawn = (long) (SHORTEST_MILLIS * StrictMath.exp(stream.nextDouble() * span));
        long duration = kind.equals("crash") || kind.equals("clock") ? drawn : Math.min(drawn, longestMillis);
        String when = "{type: " + kind + ", at: " + at + " ms, duration: " + duration + " ms";
        String where = ", nodes: " + some();
        return when
                + switch (kind) {
                    case "partition" -> ", groups: [" + some() + ", others], shape: "
                            + (stream.nextBoolean() ? "symmetric" : "one-way") + inFlight();
                    case "crash" -> where + inFlight();
                    case "slow" -> where + ", processing_delay: " + (1 + stream.nextInt(40)) + " s";
                    case "loss" -> where + ", probability: " + probability();
                    case "duplicate" -> where + ", probability: " + probability();
                    case "reorder" -> where + ", probability: " + probability() + ", max_delay: "
                            + (1 + stream.nextInt(60)) + " s";
                    case "clock" -> where + ", offset: " + (stream.nextInt(50) - 25) + " s";
                    default -> where;
                }
                + "}";
    }

    private String inFlight() {
        return ", in_flight: " + (stream.nextBoolean() ? "drop" : "deliver");
    }

    private String probability() {
        return "0." + (1 + stream.nextInt(9));
    }

    /** Mostly a few nodes, now and then up to half of them. */
    private String some() {
        if (hasOthers && stream.nextInt(3) == 0) {
            return "{fraction: 0." + (1 + stream.nextInt(5)) + "}";
        }
        int most = stream.nextInt(3) > 0 ? Math.min(3, nodes.size() - 1) : Math.max(1, nodes.size() / 2);
        Set<String> chosen = new TreeSet<>();
        for (int count = 1 + stream.nextInt(Math.max(1, most)); count > 0; count--) {
            chosen.add(nodes.get(stream.nextInt(nodes.size())));
        }
        return "[" + String.join(", ", chosen) + "]";
    }
}
