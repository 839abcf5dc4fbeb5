package io.omerta.sim.network;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.delay.PropagationDelays;
import io.omerta.sim.network.fault.Conditions;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Draws the delay, the loss and the fate of messages, each from a stream of the sender. */
final class PathDraws {
    // Purposes of the streams that each message draws from.
    private static final int DELAY = 0;
    private static final int LOSS = 1;

    private final EventKernel kernel;
    private final NodePopulation population;
    private final PropagationDelays delays;
    private final Conditions conditions;
    private final Conditions.Fate fate = new Conditions.Fate();
    private final Conditions.Fate unharmed = new Conditions.Fate();
    private final boolean randomLoss;
    private final boolean lossy;
    private final NodeStreams messageStreams;
    private final NodeStreams faultStreams;
    private final TreeMap<Long, PathOverride> overrides = new TreeMap<>();

    /** Delays that still hold, by path. */
    private final TreeMap<Long, HeldDelay> heldDelays = new TreeMap<>();

    private long holdNanos;

    /** Made when it is first needed, which few runs do. */
    private @Nullable LeastDelays leastDelays;

    private record HeldDelay(long untilNanos, long nanos) {}

    PathDraws(
            EventKernel kernel,
            NodePopulation population,
            PropagationDelays delays,
            Conditions conditions,
            NetworkOptions options,
            RandomStreams streams) {
        int nodes = population.nodes();
        this.kernel = kernel;
        this.population = population;
        this.delays = delays;
        this.conditions = conditions;
        this.randomLoss = options.randomLoss();
        this.faultStreams = new NodeStreams(streams, nodes, "network.fault");
        options.overrides().forEach(this::override);
        this.lossy = (randomLoss && population.losesMessages())
                || overrides.values().stream().anyMatch(override -> override.lossProbability() > 0);
        this.messageStreams = lossy
                ? new NodeStreams(streams, nodes, "network.delay", "network.loss")
                : new NodeStreams(streams, nodes, "network.delay");
    }

    private void override(PathOverride override) {
        for (int node : new int[] {override.from(), override.to()}) {
            if (node < 0 || node >= population.nodes()) {
                throw new IllegalArgumentException(
                        "the override of the path from node " + override.from() + " to node " + override.to()
                                + " names node " + node + ", but nodes are numbered 0 to " + (population.nodes() - 1));
            }
        }
        if (overrides.put(pathKey(override.from(), override.to()), override) != null) {
            throw new IllegalArgumentException(
                    "the path from " + population.id(override.from()) + " to " + population.id(override.to())
                            + " is overridden twice; give its delay and its loss in one override");
        }
        conditions.trouble(override.from());
    }

    private static long pathKey(int from, int to) {
        return (long) from << 32 | to;
    }

    private @Nullable PathOverride overrideOf(int from, int to) {
        return conditions.clear(from, from) ? null : overrides.get(pathKey(from, to));
    }

    /** Propagation, with both access delays. */
    long delayNanos(int from, int to) {
        return propagation(from, to, messageStreams.of(from, DELAY));
    }

    /** See {@link LeastDelays}. */
    long leastDelayNanos(int from) {
        if (leastDelays == null) {
            leastDelays = new LeastDelays(population, delays, List.copyOf(overrides.values()));
        }
        return leastDelays.nanos(from);
    }

    /** As {@link #delayNanos} for a duplicate, which must not change the draws of later messages. */
    long copyDelayNanos(int from, int to) {
        return propagation(from, to, faultStreams.of(from, 0));
    }

    private long propagation(int from, int to, RandomStream stream) {
        long drawn = drawPropagation(from, to, stream);
        PathOverride override = overrideOf(from, to);
        return override != null && override.delayNanos() >= 0 ? override.delayNanos() : drawn;
    }

    private long drawPropagation(int from, int to, RandomStream stream) {
        long drawn = delays.sampleNanos(population.regionOf(from), population.regionOf(to), stream)
                + population.addedDelayNanos(from)
                + population.addedDelayNanos(to);
        return holdNanos == 0 ? drawn : held(from, to, drawn);
    }

    private long held(int from, int to, long drawnNanos) {
        HeldDelay held = heldDelays.get(pathKey(from, to));
        if (held == null || held.untilNanos() < kernel.now()) {
            held = new HeldDelay(kernel.now() + holdNanos, drawnNanos);
            heldDelays.put(pathKey(from, to), held);
        }
        return held.nanos();
    }

    void holdDelays(long nanos) {
        holdNanos = nanos;
    }

    /** Whether the path loses a message, faults aside. */
    boolean isLost(int from, int to) {
        return lossy && messageStreams.of(from, LOSS).nextBernoulli(lossProbability(from, to));
    }

    private double lossProbability(int from, int to) {
        PathOverride override = overrideOf(from, to);
        if (override != null && !Double.isNaN(override.lossProbability())) {
            return override.lossProbability();
        }
        return randomLoss ? population.pathLoss(from, to) : 0;
    }

    /** What the faults in force do to a message; valid until the next call. */
    Conditions.Fate fate(int from, int to) {
        if (conditions.clear(from, to)) {
            return unharmed;
        }
        conditions.decide(from, to, faultStreams.of(from, 0), fate);
        return fate;
    }

    PacketDelay packetDelay(int from, int to) {
        return new PacketDelay(from, to);
    }

    /**
     * The delay of a connection's packets. A draw holds for its own duration: the distributions describe whole messages, and a
     * draw for each packet would make every burst wait for its slowest draw.
     */
    final class PacketDelay {
        private final int from;
        private final int to;
        private long nanos;
        private long redrawNanos;

        private PacketDelay(int from, int to) {
            this.from = from;
            this.to = to;
        }

        long nanos() {
            if (kernel.now() >= redrawNanos) {
                nanos = delayNanos(from, to);
                redrawNanos = kernel.now() + nanos;
            }
            return nanos;
        }
    }
}
