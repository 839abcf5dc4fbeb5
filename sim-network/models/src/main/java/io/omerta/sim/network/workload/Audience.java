package io.omerta.sim.network.workload;

import io.omerta.sim.network.Network;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.stats.Tally;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Whom things that spread could reach: the nodes that were on when each began. Where nodes come and go, a share of all nodes would
 * count those who were away as missed.
 */
public final class Audience {
    private final Network network;
    private final List<BitSet> present = new ArrayList<>();

    /** Tells whether a node has a thing. */
    @FunctionalInterface
    public interface Holding {
        boolean has(int thing, int node);
    }

    public Audience(Network network) {
        this.network = network;
    }

    /** The next thing begins now. */
    public void gathers() {
        BitSet on = new BitSet(network.nodes());
        for (int node = 0; node < network.nodes(); node++) {
            on.set(node, network.isUp(node));
        }
        BitSet last = present.isEmpty() ? null : present.get(present.size() - 1);
        present.add(on.equals(last) ? last : on); // mostly the same nodes as before
    }

    /** How often one of them lacks the thing, over all things. */
    public long missed(Holding holding) {
        return IntStream.range(0, present.size())
                .mapToLong(thing -> present.get(thing).cardinality() - reached(thing, holding))
                .sum();
    }

    private long reached(int thing, Holding holding) {
        return present.get(thing).stream()
                .filter(node -> holding.has(thing, node))
                .count();
    }

    /** The mean share of them that things have reached. */
    public Observation coverage(String name, Holding holding) {
        Tally shares = new Tally();
        for (int thing = 0; thing < present.size(); thing++) {
            BitSet on = present.get(thing);
            if (!on.isEmpty()) {
                shares.add((double) reached(thing, holding) / on.cardinality());
            }
        }
        return Observation.share(
                name, "share of online nodes reached", shares.count() == 0 ? Double.NaN : shares.mean());
    }
}
