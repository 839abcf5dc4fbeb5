package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.execute.HeapEstimateTest;
import io.omerta.scenarios.run.model.ScenarioModel;
import io.omerta.scenarios.run.model.UnmeasuredMetric;
import io.omerta.sim.stats.Observation;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.management.ObjectName;

/** What a model holds when its run has ended. Tests that use this must be isolated. */
record RetainedHeap(double heapBytes, String histogram, Map<String, Double> metrics) {
    long instances(String type) {
        Matcher row = Pattern.compile("(\\d+) +\\d+ +io\\.omerta\\S*\\." + Pattern.quote(type) + "\\s")
                .matcher(histogram);
        assertTrue(row.find(), "no instance of " + type);
        return Long.parseLong(row.group(1));
    }

    private static String classHistogram() throws Exception {
        return (String) ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "gcClassHistogram",
                        new Object[] {null},
                        new String[] {String[].class.getName()});
    }

    private static long liveBytes() {
        for (int i = 0; i < 4; i++) { // the serial collector compacts fully only every fourth time
            ManagementFactory.getMemoryMXBean().gc();
        }
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private static long idleBytes() {
        UnmeasuredMetric.model(idle(10)).run(); // loads classes, and displaces what caches hold of the previous run
        return liveBytes();
    }

    /** What earlier tests have left in this JVM can be freed during the run, so the baseline is taken on both sides. */
    static RetainedHeap of(Scenario scenario) throws Exception {
        long before = idleBytes();
        RetainedHeap whole = withWholeHeap(scenario);
        return new RetainedHeap(whole.heapBytes - Math.min(before, idleBytes()), whole.histogram, whole.metrics);
    }

    private static RetainedHeap withWholeHeap(Scenario scenario) throws Exception {
        ScenarioModel model = UnmeasuredMetric.model(scenario);
        model.run();
        return new RetainedHeap(
                (double) liveBytes(),
                classHistogram(),
                model.model().observations().stream().collect(Collectors.toMap(Observation::name, Observation::value)));
    }

    static Scenario idle(int nodes) {
        return HeapEstimateTest.benchmark(
                "network.nodes=" + nodes, "duration=330 s", "workload={type: sessions, sessions: 1}");
    }
}
