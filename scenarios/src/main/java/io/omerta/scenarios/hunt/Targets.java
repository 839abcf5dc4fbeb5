package io.omerta.scenarios.hunt;

import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeObserver;
import io.omerta.sim.network.observe.NodeSteps;
import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The steps of one run at which a further fault can be aimed. Steps are grouped by what the node did, and a group is drawn before a
 * step is, so that one election is not drowned by a thousand heartbeats. Models that report no states are grouped by their messages.
 *
 * <p>Races get half of the draws: a node has received the same kind of message from two senders in a row and treated them differently,
 * so it remembered something in between.
 */
final class Targets implements ScenarioReplication.TraceWatch {
    private static final int GROUPS_MAX = 1_000;
    private static final int SAMPLES = 8;
    private static final int STATE_CHANGE_WEIGHT = 3;

    /** Room for a restart, whose times are whole microseconds. */
    private static final long GAP_NANOS_MIN = 4_000;

    /** @param partner a node that the step received from or sent to; else the node itself */
    record Target(long nanos, int node, int partner) {}

    /** What steps of one group have in common. */
    record Behaviour(String before, String cause, String after, boolean changesState, String firstSent) {}

    /** How a node treated the first and the second message of a race. */
    record RaceKind(Behaviour first, Behaviour second) {}

    /** The time between those two messages. */
    record Gap(int node, long fromNanos, long untilNanos) {}

    /** A uniform sample of a group's steps. */
    private static final class Reservoir {
        private final List<Target> samples = new ArrayList<>();
        private int seen;

        void offer(Target target, RandomStream stream) {
            int place = stream.nextInt(++seen);
            if (samples.size() < SAMPLES) {
                samples.add(target);
            } else if (place < SAMPLES) {
                samples.set(place, target);
            }
        }
    }

    private record Reception(int sender, Behaviour behaviour, Target target) {}

    private final long fromNanos;
    private final long untilNanos;
    private final int servers;
    private final RandomStream stream;
    private final Map<Behaviour, Reservoir> groups = new LinkedHashMap<>();
    private final List<Reservoir> weighted = new ArrayList<>();
    private final Reservoir races = new Reservoir();
    private final Map<RaceKind, Gap> gaps = new LinkedHashMap<>();
    private final Map<Integer, Reception> lastReceptions = new HashMap<>();
    private @Nullable NodeSteps steps;
    private double delayNanos;
    private long messages;

    /** Steps outside the two times are ignored. */
    Targets(long fromNanos, long untilNanos, RandomStream stream) {
        this(fromNanos, untilNanos, Integer.MAX_VALUE, stream);
    }

    /** So are those of the nodes from the number {@code servers} on. */
    Targets(long fromNanos, long untilNanos, int servers, RandomStream stream) {
        this.servers = servers;
        this.fromNanos = fromNanos;
        this.untilNanos = untilNanos;
        this.stream = stream;
    }

    @Override
    public void watchNetwork(Network network) {
        steps = NodeSteps.observe(network, this::add);
    }

    @Override
    public AutoCloseable watch(int replication, EventKernel kernel) {
        return () -> {
            Objects.requireNonNull(steps).flush();
            lastReceptions.clear();
            steps = null; // it holds the whole network
        };
    }

    private void add(NodeSteps.Step step) {
        NodeObserver.Message received = step.received();
        if (received != null) {
            delayNanos += step.nanos() - received.sentNanos();
            messages++;
        }
        if (step.nanos() < fromNanos || step.nanos() >= untilNanos || step.node() >= servers) {
            return;
        }
        List<NodeObserver.Message> sent = step.sent();
        Behaviour behaviour = new Behaviour(
                step.before().name(),
                step.cause(),
                step.after().name(),
                !step.before().equals(step.after()),
                sent.isEmpty() ? "" : sent.get(0).kind());
        Reservoir group = groups.get(behaviour);
        if (group == null) {
            if (groups.size() == GROUPS_MAX) {
                return;
            }
            group = new Reservoir();
            groups.put(behaviour, group);
            weighted.addAll(Collections.nCopies(behaviour.changesState() ? STATE_CHANGE_WEIGHT : 1, group));
        }
        int partner = !sent.isEmpty()
                ? sent.get(stream.nextInt(sent.size())).to()
                : received != null ? received.from() : step.node();
        Target target = new Target(step.nanos(), step.node(), partner < servers ? partner : step.node());
        group.offer(target, stream);
        if (received != null) {
            Reception last = lastReceptions.put(step.node(), new Reception(received.from(), behaviour, target));
            if (last != null
                    && last.sender() != received.from()
                    && last.behaviour().cause().equals(behaviour.cause())
                    && !last.behaviour().equals(behaviour)) {
                races.offer(last.target(), stream);
                if (gaps.size() < GROUPS_MAX && step.nanos() - last.target().nanos() >= GAP_NANOS_MIN) {
                    gaps.putIfAbsent(
                            new RaceKind(last.behaviour(), behaviour),
                            new Gap(step.node(), last.target().nanos(), step.nanos()));
                }
            }
        }
    }

    /** How much there is to aim at. */
    int richness() {
        return groups.size() + races.samples.size();
    }

    /** The first race of each kind. */
    Map<RaceKind, Gap> gaps() {
        return gaps;
    }

    Set<Behaviour> behaviours() {
        return groups.keySet();
    }

    /** Requires at least one behaviour. */
    Target draw() {
        List<Target> samples = races.seen > 0 && stream.nextBoolean()
                ? races.samples
                : weighted.get(stream.nextInt(weighted.size())).samples;
        return samples.get(stream.nextInt(samples.size()));
    }

    /** The mean delay of a message, which is the run's time scale; a millisecond without messages. */
    long delayNanos() {
        return messages == 0 ? VirtualTime.MILLISECOND : (long) (delayNanos / messages);
    }
}
