package io.omerta.sim.network.overlay;

import io.omerta.sim.random.RandomStreams;
import java.util.List;
import org.apiguardian.api.API;

/** A rule that makes an overlay. */
@API(status = API.Status.STABLE)
public interface OverlaySpec {
    /**
     * Makes the overlay. Rules of one's own list their links and leave the rest to {@link Explicit}.
     *
     * @param nodes number of nodes, at least 1
     * @throws IllegalArgumentException if the rule cannot be met with this many nodes
     */
    Overlay build(int nodes, RandomStreams streams);

    /** Everyone is everyone's neighbour. */
    record Complete() implements OverlaySpec {
        @Override
        public Overlay build(int nodes, RandomStreams streams) {
            return new CompleteOverlay(nodes);
        }
    }

    /**
     * SimBlock's rule: each node draws a number of outbound links from the distribution and links to that many distinct
     * others, in an order shuffled for it; links are used in both directions.
     *
     * @param degreeDistribution probability of 1, 2, 3 ... outbound links; sums to 1
     */
    record RandomDegree(List<Double> degreeDistribution) implements OverlaySpec {
        public RandomDegree {
            degreeDistribution = List.copyOf(degreeDistribution);
        }

        @Override
        public Overlay build(int nodes, RandomStreams streams) {
            return RandomDegreeGraph.build(this, nodes, streams);
        }
    }

    /**
     * A random graph in which every node has the same degree.
     *
     * @param degree links of each node; nodes x degree must be even
     */
    record RandomRegular(int degree) implements OverlaySpec {
        @Override
        public Overlay build(int nodes, RandomStreams streams) {
            return RandomRegularGraph.build(this, nodes, streams.stream("overlay.link"));
        }
    }

    /**
     * Watts and Strogatz (Nature, 1998): a ring in which each node is linked to its nearest neighbours, each link then
     * rewired with the given probability.
     *
     * @param neighbours even number of nearest neighbours
     * @param rewiring probability in [0, 1]
     */
    record SmallWorld(int neighbours, double rewiring) implements OverlaySpec {
        @Override
        public Overlay build(int nodes, RandomStreams streams) {
            return SmallWorldGraph.build(this, nodes, streams.stream("overlay.link"));
        }
    }

    /** Links given one by one, as pairs of node indices, used in both directions. */
    record Explicit(List<Link> links) implements OverlaySpec {
        public Explicit {
            links = List.copyOf(links);
        }

        @Override
        public Overlay build(int nodes, RandomStreams streams) {
            return ExplicitGraph.build(this, nodes);
        }
    }

    /** A link between two nodes by index. */
    record Link(int from, int to) {}
}
