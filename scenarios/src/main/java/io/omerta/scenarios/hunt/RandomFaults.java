package io.omerta.scenarios.hunt;

import io.omerta.sim.random.RandomStream;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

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
    private final Times times;
    private final RandomStream stream;

    /**
     * When faults are of use.
     *
     * @param beginningMillis until when sessions begin; 0 if that is not known
     * @param wholeMillis when all is over
     * @param longestMillis the longest time for which the network may fail; crashes may last longer
     */
    record Times(long beginningMillis, long wholeMillis, long longestMillis, Moments moments) {}

    /**
     * @param nodes ids
     * @param hasOthers whether the network has many more
     */
    RandomFaults(List<String> nodes, boolean hasOthers, Times times, RandomStream stream) {
        this.nodes = nodes;
        this.hasOthers = hasOthers;
        this.times = times;
        this.stream = stream;
    }

    String next() {
        String kind = KINDS.get(stream.nextInt(KINDS.size()));
        double span = StrictMath.log(Math.max(2, (double) times.wholeMillis() / SHORTEST_MILLIS));
        long drawn = (long) (SHORTEST_MILLIS * StrictMath.exp(stream.nextDouble() * span));
        long duration = kind.equals("crash") || kind.equals("clock") ? drawn : Math.min(drawn, times.longestMillis());
        String when = "{type: " + kind + ", at: " + start(duration) + " ms, duration: " + duration + " ms";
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

    /** Mostly while sessions begin, or else over a message; now and then at any time. */
    private long start(long durationMillis) {
        int lot = stream.nextInt(6);
        if (lot < 4 && times.beginningMillis() > 0) {
            return (long) (stream.nextDouble() * times.beginningMillis());
        }
        return lot < 5 && !times.moments().isEmpty()
                ? times.moments().startMillis(durationMillis, stream)
                : (long) (stream.nextDouble() * times.wholeMillis());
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
