package io.omerta.sim.network.gossipsub;

import io.omerta.sim.network.Network;
import io.omerta.sim.network.workload.Audience;
import io.omerta.sim.network.workload.Initiators;
import io.omerta.sim.record.Chart;
import io.omerta.sim.stats.DelayHistogram;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.stats.Tally;
import io.omerta.sim.study.CountPanel;
import io.omerta.sim.study.Panel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** Who has which message, and the statistics of how it got there. */
final class Deliveries {
    private static final int MOST_HOPS = 14;

    private final Network network;
    private final Audience audience;
    private final List<Message> messages = new ArrayList<>();
    private final Tally hops = new Tally();
    private final DelayHistogram delays = new DelayHistogram();
    private final double[] byHops = new double[MOST_HOPS + 1];
    private long duplicates;
    private long repaired;
    private long received;

    private record Message(long publishedNanos, BitSet holders) {}

    Deliveries(Network network) {
        this.network = network;
        this.audience = new Audience(network);
    }

    int published() {
        return messages.size();
    }

    /** Returns the number of a new message from a node or from {@link Initiators#NOBODY}. */
    int publish(int node) {
        BitSet holders = new BitSet();
        if (node != Initiators.NOBODY) {
            holders.set(node);
        }
        messages.add(new Message(network.kernel().now(), holders));
        audience.gathers();
        return messages.size() - 1;
    }

    boolean has(int message, int node) {
        return messages.get(message).holders().get(node);
    }

    /** Counts a copy, and returns whether it is the node's first. */
    boolean receive(int message, int node, int overHops, boolean requested) {
        if (has(message, node)) {
            duplicates++;
            return false;
        }
        messages.get(message).holders().set(node);
        received++;
        repaired += requested ? 1 : 0;
        hops.add(overHops);
        byHops[requested ? MOST_HOPS : Math.min(overHops, MOST_HOPS - 1)]++;
        delays.add(network.kernel().now() - messages.get(message).publishedNanos());
        return true;
    }

    /** Coverage is of the first {@code aged} messages, which have had time to spread. */
    List<Observation> observations(int aged) {
        Tally coverage = new Tally();
        messages.subList(0, aged)
                .forEach(message -> coverage.add((double) message.holders().cardinality() / network.nodes()));
        long due = received + audience.missed(this::has);
        return List.of(
                Observation.share("gossipsub.coverage", "coverage", coverage.mean()),
                audience.coverage("gossipsub.coverage_on", this::has),
                new Observation("gossipsub.hops", "mean hops of a message to a node", "", hops.mean()),
                new Observation(
                        "gossipsub.duplicates",
                        "duplicates per delivery",
                        "",
                        received == 0 ? Double.NaN : (double) duplicates / received),
                Observation.share(
                        "gossipsub.repaired",
                        "messages delivered by gossip instead of the mesh",
                        (double) repaired / received),
                new Observation(
                                "gossipsub.delay_p50",
                                "median delay from publishing to receiving",
                                "ms",
                                delays.quantileNanos(0.5) / 1e6)
                        .ofFinished(received, due),
                new Observation(
                                "gossipsub.delay_p99",
                                "99th percentile of the delay from publishing to receiving",
                                "ms",
                                delays.quantileNanos(0.99) / 1e6)
                        .ofFinished(received, due));
    }

    List<Panel> panels() {
        String[] names = new String[byHops.length];
        Arrays.setAll(names, i -> i == MOST_HOPS ? "gossip" : i == MOST_HOPS - 1 ? i + " or more" : String.valueOf(i));
        return List.of(new CountPanel(
                "gossipsub-hops",
                "Hops of messages",
                "Hop count of each delivery; the last bar shows deliveries by gossip. Mean over replications.",
                "hops",
                Chart.Axis.linear("deliveries", ""),
                List.of(names),
                "deliveries",
                byHops));
    }
}
