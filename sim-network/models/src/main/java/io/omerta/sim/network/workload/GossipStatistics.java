package io.omerta.sim.network.workload;

import io.omerta.sim.stats.Observation;
import io.omerta.sim.stats.Tally;
import io.omerta.sim.study.ArrivalPanel;
import io.omerta.sim.study.Panel;
import java.util.List;

/** How rumours spread. */
final class GossipStatistics {
    private final Rumours rumours;
    private final int nodes;

    GossipStatistics(Rumours rumours, int nodes) {
        this.rumours = rumours;
        this.nodes = nodes;
    }

    /** @param copies of pushes, which the network made */
    List<Observation> observations(int fanout, long pushes, long copies, long redundant, long completedAtNanos) {
        Tally coverage = new Tally();
        for (int rumour = 0; rumour < rumours.started(); rumour++) {
            coverage.add((double) rumours.reached(rumour) / nodes);
        }
        double perNode = rumours.started() == 0 ? Double.NaN : (double) pushes / nodes / rumours.started();
        return List.of(
                Observation.share("gossip.coverage", "nodes reached by a rumour", coverage.mean()),
                Observation.share("gossip.coverage_theory", "solution of s = 1 - exp(-f s)", epidemicFinalSize(fanout)),
                Observation.share(
                        "gossip.complete",
                        "rumours that reached every node",
                        rumours.started() == 0 ? Double.NaN : (double) rumours.complete() / rumours.started()),
                timeTo("gossip.t50", "half", 0.5),
                timeTo("gossip.t90", "90 %", 0.9),
                new Observation("gossip.pushes_per_node", "pushes per node and rumour", "", perNode),
                Observation.share(
                        "gossip.redundancy",
                        "redundant pushes",
                        pushes == 0 ? Double.NaN : (double) redundant / (pushes + copies)),
                new Observation(
                                "gossip.last_completion",
                                "virtual time when the last rumour was complete",
                                "s",
                                completedAtNanos < 0 ? Double.NaN : completedAtNanos / 1e9)
                        .ofFinished(rumours.complete(), rumours.started()));
    }

    /** The positive solution of s = 1 - exp(-f s), by iteration from above; 0 for f up to 1. */
    static double epidemicFinalSize(double fanout) {
        if (fanout <= 1) {
            return 0; // the iteration would creep towards it
        }
        double s = 1;
        double before = 0;
        for (int i = 0; i < 10_000 && s != before; i++) {
            before = s;
            s = 1 - StrictMath.exp(-fanout * s);
        }
        return s;
    }

    private Observation timeTo(String name, String share, double fraction) {
        int target = (int) Math.ceil(fraction * nodes);
        Tally millis = new Tally();
        for (int rumour = 0; rumour < rumours.started(); rumour++) {
            if (rumours.reached(rumour) >= target) {
                millis.add(rumours.arrivalNanos(rumour, target) / 1e6);
            }
        }
        return new Observation(name, "time to " + share + " of the nodes", "ms", millis.mean())
                .ofFinished(millis.count(), rumours.started());
    }

    List<Panel> panels(int fanout, long endNanos) {
        int total = 0;
        for (int rumour = 0; rumour < rumours.started(); rumour++) {
            total += rumours.reached(rumour);
        }
        long[] times = new long[total];
        int n = 0;
        for (int rumour = 0; rumour < rumours.started(); rumour++) {
            for (int i = 1; i <= rumours.reached(rumour); i++) {
                times[n++] = rumours.arrivalNanos(rumour, i);
            }
        }
        return List.of(
                ArrivalPanel.of(
                        "propagation",
                        "Rumour propagation",
                        "Fraction of nodes that have received a rumour, by the time since it began; mean over the rumours of a"
                                + " replication, then over replications, with a pointwise confidence band if there are several."
                                + " Metrics of the time to a share"
                                + " of the nodes leave out rumours that never got so far.",
                        "nodes reached",
                        "fanout " + fanout,
                        times,
                        (long) nodes * rumours.started()),
                SpreadOverTime.of(rumours, nodes, endNanos));
    }
}
