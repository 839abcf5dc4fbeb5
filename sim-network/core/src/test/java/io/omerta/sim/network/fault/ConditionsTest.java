package io.omerta.sim.network.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.network.TestNetwork;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ConditionsTest {
    private static final int NODES = 6;

    /** Writes down where it strikes. */
    private record Noted(long at, BitSet where, List<String> strikes) implements NodeFault {
        @Override
        public long duration() {
            return FOREVER;
        }

        @Override
        public NodeSelector nodes() {
            return TestNetwork.nodes(where.stream().toArray());
        }

        @Override
        public void strike(int node, BitSet memory, RandomStream stream, Conditions.Fate fate) {
            strikes.add(at + " at " + node);
        }
    }

    /** Each takes draws from one stream, so their order decides the trace. */
    @Test
    void faultsStrikeOnceInTheOrderOfTheirBeginningAndAtTheSenderIfTheyCan() {
        RandomStream stream = new RandomStreams(1).stream("faults");
        Conditions conditions = new Conditions(NODES);
        List<Noted> active = new ArrayList<>();
        List<String> strikes = new ArrayList<>();
        for (int step = 0; step < 2_000; step++) {
            if (stream.nextInt(8) < active.size()) {
                conditions.end(active.remove(stream.nextInt(active.size())).where());
            } else {
                Noted fault = new Noted(step, BitSet.valueOf(new long[] {stream.nextInt(1 << NODES)}), strikes);
                conditions.begin(fault, fault.where());
                active.add(fault);
            }
            int from = stream.nextInt(NODES);
            int to = stream.nextInt(NODES);
            List<String> expected = active.stream()
                    .filter(fault -> fault.where().get(from) || fault.where().get(to))
                    .map(fault -> fault.at() + " at " + (fault.where().get(from) ? from : to))
                    .toList();

            strikes.clear();
            conditions.decide(from, to, stream, new Conditions.Fate());

            assertEquals(expected, strikes, "step " + step);
            assertEquals(expected.isEmpty(), conditions.clear(from, to), "step " + step);
        }
    }
}
