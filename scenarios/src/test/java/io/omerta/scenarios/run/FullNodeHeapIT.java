package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.execute.HeapEstimate;
import io.omerta.scenarios.run.execute.HeapEstimateTest;
import io.omerta.scenarios.run.model.ScenarioModel;
import io.omerta.scenarios.run.model.UnmeasuredMetric;
import io.omerta.sim.stats.Observation;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The heap that simulated full nodes retain. */
@Isolated
class FullNodeHeapIT {
    private record Cost(double heapBytes, Map<String, Double> metrics) {}

    private static long liveBytes() {
        for (int i = 0; i < 4; i++) { // the serial collector compacts fully only every fourth time
            ManagementFactory.getMemoryMXBean().gc();
        }
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private static Cost run(Scenario scenario) throws Exception {
        UnmeasuredMetric.model(idle(10)).run(); // loads classes, and displaces what caches hold of the previous run
        long before = liveBytes();
        ScenarioModel model = UnmeasuredMetric.model(scenario);
        model.run();
        return new Cost(
                (double) (liveBytes() - before),
                model.model().observations().stream().collect(Collectors.toMap(Observation::name, Observation::value)));
    }

    private static Scenario idle(int nodes) {
        return HeapEstimateTest.benchmark(
                "network.nodes=" + nodes, "duration=330 s", "workload={type: sessions, sessions: 1}");
    }

    private static void assertEstimated(Scenario scenario, Cost cost) {
        double estimate = HeapEstimate.of(scenario).orElseThrow().bytes();
        assertTrue(estimate < cost.heapBytes && cost.heapBytes < 3 * estimate, estimate + " against " + cost.heapBytes);
    }

    @Test
    void idleNodesTakeHeapAndMessagesInProportionToTheirNumber() throws Exception {
        Cost few = run(idle(300));
        Cost many = run(idle(1_200));

        assertTrue(many.heapBytes < 4.4 * few.heapBytes, few.heapBytes + " and " + many.heapBytes);
        assertEstimated(idle(1_200), many);
        assertEquals(4, many.metrics.get("network.sent") / few.metrics.get("network.sent"), 0.3);
        assertEquals(0, many.metrics.get("traffic.messages.heads") + many.metrics.get("traffic.messages.blocks"));
    }

    @Test
    void theEstimateIsBelowWhatBusyNodesTake() throws Exception {
        Scenario busy = HeapEstimateTest.benchmark(
                "network.nodes=150",
                "duration=25 min",
                "workload={type: sessions, sessions: 100, interval: 1 s, amount: 1 cr, session_duration: 30 s}");
        assertEstimated(busy, run(busy));
    }
}
