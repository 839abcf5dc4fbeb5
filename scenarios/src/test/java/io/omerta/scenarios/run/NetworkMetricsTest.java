package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.record.Chart;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What every run says of its network, under faults and after a warm-up. */
class NetworkMetricsTest {
    private static final String PING =
            """
            schema_version: 1
            replications: 1
            duration: 20 s
            network: {preset: omerta, nodes: 10, loss: off}
            workload: {type: ping, arrivals: periodic, size: 1 MB}
            """;

    private static Map<String, Double> run(String... settings) {
        return Runs.metrics(Runs.run(Runs.scenario(PING, settings)));
    }

    @Test
    void whatIsSentAndDroppedInTheWarmUpDoesNotCount() {
        Map<String, Double> seen =
                run("warm_up=10 s", "faults=[{type: loss, at: 0 s, duration: 10 s, nodes: all, probability: 1}]");

        assertEquals(100, seen.get("network.sent"));
        assertEquals(100, seen.get("network.bytes_sent"));
        assertEquals(0, seen.get("network.drop_rate"));
    }

    @Test
    void steadyTrafficIsDrawnSteadyUntilTheEndAndNotAtAllInTheWarmUp() {
        Chart.StackedAreas traffic = (Chart.StackedAreas) Runs.run(Runs.scenario(
                        PING, "warm_up=300 s", "duration=1000 s", "workload.size=100 B", "workload.interval=100 ms"))
                .result()
                .charts()
                .stream()
                .filter(chart -> chart.id().equals("traffic"))
                .findFirst()
                .orElseThrow();

        assertEquals("min", traffic.x().unit());
        assertEquals(1000, 60 * traffic.at()[traffic.at().length - 1], 10);
        for (int i = 0; i < traffic.at().length; i++) {
            double seconds = 60 * traffic.at()[i];
            assertEquals(seconds < 300 ? Double.NaN : 100, traffic.values()[0][i], 2, "at " + seconds + " s");
        }
    }

    @Test
    void copiesThatAreDroppedAreAmongThoseThatWereSent() {
        Map<String, Double> seen = run(
                "workload.size=100 B",
                "faults=[{type: duplicate, at: 0 s, nodes: all, probability: 1}, {type: corrupt, at: 0 s, nodes: all, probability: 1}]");

        assertEquals(0.98, seen.get("network.drop_rate"), 0.02, "all but those on their way");
    }

    @ParameterizedTest
    @ValueSource(strings = {"others", "all"})
    void aPartitionThatLeavesNoNodeForAGroupIsRefused(String everybody) {
        String said = String.valueOf(assertThrows(
                        InvalidInputException.class,
                        () -> run("faults=[{type: partition, at: 0 s, groups: [" + everybody + ", [node_0]]}]"))
                .getMessage());

        assertTrue(said.contains("no node is left for a group after others or all"), said);
    }
}
