package io.omerta.sim.network;

import static io.omerta.sim.network.TestNetworks.MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.QueueKind;
import io.omerta.sim.network.delay.PropagationDelays;
import io.omerta.sim.network.fault.Conditions;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.FaultInjector;
import io.omerta.sim.network.fault.NodeFault;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Random nodes pass messages on under random faults, and compare their steps with those that were foreseen. */
final class LookaheadTest {
    private static final int SEEDS = 60;

    @Test
    void foreseenStepsComeTrueAndLookingChangesNoTrace() {
        long foreseen = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            Run looking = new Run(seed, true);
            assertEquals(0, looking.surprises, "seed " + seed);
            assertEquals(new Run(seed, false).trace(), looking.trace(), "seed " + seed);
            foreseen += looking.confirmed;
        }
        assertTrue(foreseen > 100 * SEEDS, foreseen + " steps were foreseen");
    }

    @Test
    void aLookaheadThatIsAMillisecondTooLongIsNoticed() {
        long surprises = 0;
        for (long seed = 1; seed <= SEEDS / 4; seed++) {
            surprises += new Run(seed, true, new Haste(0, Fault.FOREVER, new NodeSelector.Fraction(1))).surprises;
        }
        assertTrue(surprises > 0);
    }

    /** Does what no fault may do. */
    private record Haste(long at, long duration, NodeSelector nodes) implements NodeFault {
        @Override
        public void strike(int node, BitSet memory, RandomStream stream, Conditions.Fate fate) {
            fate.delay(-MILLIS);
        }
    }

    private record Step(
            long timeNanos, int node, int from, @Nullable Object body) {}

    private static final class Run implements Lookahead.Visitor {
        private static final String[] ACCESS = {"fast", "fast", "slow-up", "slow-down", "remote", "lossy"};
        private static final int TIMER = -1;

        private final EventKernel kernel;
        private final Network network;
        private final RandomStream stream;
        private final boolean looks;
        private final int message;
        private final int timer;
        private final Deque<Step> foreseen = new ArrayDeque<>();
        private int sent;
        private long confirmed;
        private long surprises;

        Run(long seed, boolean looks, Fault... further) {
            RandomStreams streams = new RandomStreams(seed);
            this.kernel = new PrimitiveKernel(seed % 2 == 0 ? QueueKind.HEAP : QueueKind.WHEEL);
            this.stream = streams.stream("test");
            this.looks = looks;
            String[] access = new String[6 + stream.nextInt(20)];
            for (int node = 0; node < access.length; node++) {
                access[node] = (stream.nextInt(4) == 0 ? "far:" : "") + ACCESS[stream.nextInt(ACCESS.length)];
            }
            NodePopulation population =
                    TestNetworks.population(stream.nextBoolean() ? TestNetworks.PARETO : TestNetworks.CONSTANT, access);
            NetworkOptions options = new NetworkOptions(
                    stream.nextInt(3) == 0 ? Contention.NONE : Contention.QUEUES,
                    true,
                    100 * MILLIS,
                    1000,
                    List.of(new PathOverride(0, 1, (1 + stream.nextInt(3)) * MILLIS, 0)));
            this.network = new Network(kernel, population, PropagationDelays.of(population.preset()), options, streams);
            this.message = network.messageKind("message", (to, from, payload, bytes, body) -> step(to, from, body));
            this.timer = network.timerKind("timer", (node, payload) -> {
                step(node, TIMER, null);
                startTimer(node);
            });
            List<Fault> faults = new ArrayList<>(List.of(new RandomFaults(stream, access.length, 40).draw(6)));
            faults.addAll(List.of(further));
            new FaultInjector(kernel, network.conditions(), network.control(), population, streams).schedule(faults);
            for (int i = 0; i < 3 * access.length; i++) {
                startTimer(i % access.length);
            }
            kernel.runUntil(250 * MILLIS);
            surprises += foreseen.size();
            kernel.runUntil(500 * MILLIS);
            surprises += foreseen.size();
        }

        /** Later than any lookahead here reaches. */
        private void startTimer(int node) {
            network.startTimer(node, timer, (60 + stream.nextInt(60)) * MILLIS, 0);
        }

        private void step(int node, int from, @Nullable Object body) {
            Step expected = foreseen.poll();
            if (expected == null && looks) {
                network.preview(node, this);
            } else if (new Step(kernel.now(), node, from, body).equals(expected)) {
                confirmed++;
            } else if (looks) {
                surprises++;
            }
            network.send(node, stream.nextInt(network.nodes()), message, stream.nextInt(3) * 10, 0, ++sent);
        }

        @Override
        public boolean onMessage(long timeNanos, int kind, int to, int from, @Nullable Object body) {
            return foreseen.add(new Step(timeNanos, to, from, body));
        }

        @Override
        public boolean onTimer(long timeNanos, int kind, int node, long payload, @Nullable Object body) {
            return foreseen.add(new Step(timeNanos, node, TIMER, body));
        }

        String trace() {
            return kernel.trace().sha256();
        }
    }
}
