package io.omerta.sim.network.topology;

import static io.omerta.sim.network.TestNetworks.MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Contention;
import io.omerta.sim.network.TestNetwork;
import io.omerta.sim.network.region.AccessType;
import io.omerta.sim.network.region.DelayLaw;
import io.omerta.sim.network.region.NetworkPreset;
import io.omerta.sim.network.region.NodePlacement;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.region.Region;
import io.omerta.sim.network.transport.TransportOptions;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The reliable transport on a dumbbell, against the seconds that node/src/test/python/dumbbell.py measured for Linux Reno. */
final class DumbbellTest {
    private static final int PROBES = 40;
    private static final int PROBE_BYTES = 100_000;

    /** Node 0 is on the right. Every transfer has a sender of its own on the left, and so a new connection. */
    private static TestNetwork dumbbell(int megabits, long roundTripMillis, long bufferMillis) {
        List<Arc> arcs = List.of(
                new Arc(0, 1, roundTripMillis * MILLIS / 2, 0, megabits * 1e6),
                new Arc(1, 0, roundTripMillis * MILLIS / 2, 0, megabits * 1e6),
                new Arc(0, 0, MILLIS, 0, 1e9),
                new Arc(1, 1, MILLIS, 0, 1e9));
        NetworkPreset preset = new NetworkPreset(
                "dumbbell",
                "one bottleneck",
                "made by hand",
                List.of(new Region("left", "left", 0.5, 0, 0), new Region("right", "right", 0.5, 0, 0)),
                new ShortestRoutes(2, arcs, false),
                new DelayLaw.Constant(),
                NetworkPreset.Assignment.QUOTA,
                List.of(new AccessType("lan", "lan", 1, 1_000_000_000, 1_000_000_000, 0, 0)),
                List.of());
        List<NodePlacement> nodes = IntStream.range(0, PROBES + 2)
                .mapToObj(node -> new NodePlacement("n" + node, node == 0 ? "right" : "left", "lan"))
                .toList();
        TestNetwork network =
                TestNetwork.of(NodePopulation.of(preset, nodes), Contention.QUEUES, bufferMillis * MILLIS);
        network.network().useReliableTransport(TransportOptions.DEFAULT);
        return network;
    }

    /** Shortest first. A payload is the time of sending. */
    private static double[] seconds(TestNetwork network) {
        return network.run().arrivals().stream()
                .mapToDouble(arrival -> (arrival.atNanos() - arrival.payload()) / 1e9)
                .sorted()
                .toArray();
    }

    @ParameterizedTest
    @CsvSource({
        "2, 100, 150, 0.634, 226.5, 2.163",
        "10, 20, 120, 0.144, 213.1, 0.660",
        "10, 20, 1200, 0.140, 210.6, 3.215"
    })
    void transfersTakeAboutAsLongAsOnLinux(
            int megabits,
            long roundTripMillis,
            long bufferMillis,
            double linuxAlone,
            double linuxBulk,
            double linuxBeside) {
        double alone = seconds(dumbbell(megabits, roundTripMillis, bufferMillis).sendAt(0, 1, 0, PROBE_BYTES, 0))[0];
        TestNetwork network =
                dumbbell(megabits, roundTripMillis, bufferMillis).sendAt(0, 1, 0, megabits * 25_000_000, 0);
        for (int i = 0; i < PROBES; i++) {
            long at = (10 + 5 * i) * VirtualTime.SECOND;
            network.sendAt(at, 2 + i, 0, PROBE_BYTES, at);
        }
        double[] all = seconds(network);
        double beside = (all[PROBES / 2 - 1] + all[PROBES / 2]) / 2;
        System.out.printf(
                Locale.ROOT,
                "buffer %d ms: alone %.3f s, bulk %.1f s, beside it %.3f s%n",
                bufferMillis,
                alone,
                all[PROBES],
                beside);
        assertEquals(linuxAlone, alone, 0.03); // the emulator adds about 20 ms, whatever the link
        assertEquals(1, all[PROBES] / linuxBulk, 0.03);
        assertEquals(1, beside / linuxBeside, 0.15);
    }
}
