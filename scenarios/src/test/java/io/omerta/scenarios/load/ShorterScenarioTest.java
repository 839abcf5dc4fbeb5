package io.omerta.scenarios.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.Expectation;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Sweep;
import io.omerta.sim.network.fault.Fault;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ShorterScenarioTest {
    private static final String NETWORK =
            """
            schema_version: 1
            duration: 1 min
            network: {preset: omerta, nodes: 20}
            """;

    @Test
    void anchorsMergeKeysAndExtensionsSayWhatTheyStandFor() {
        Scenario merged = Examples.load(
                NETWORK
                        + """
                x-slow: &slow {interval: 5 s, size: 200 B}
                workload: {<<: *slow, type: ping, size: 1 kB}
                """);
        Scenario written = Examples.load(NETWORK + "workload: {type: ping, interval: 5 s, size: 1 kB}\n");

        assertEquals(written.resolvedYaml(), merged.resolvedYaml());
    }

    @Test
    void aliasesCannotStandForBillionsOfValues() {
        StringBuilder laughs = new StringBuilder("x-0: &a0 [1, 1, 1, 1, 1, 1, 1, 1, 1, 1]\n");
        for (int i = 1; i < 10; i++) {
            String before = "*a" + (i - 1);
            laughs.append("x-").append(i).append(": &a").append(i).append(" [");
            laughs.append(String.join(", ", java.util.Collections.nCopies(10, before)))
                    .append("]\n");
        }

        assertTrue(Examples.messageOf(laughs.toString()).contains("has more than 1048576 values"));
    }

    @Test
    void aFaultWithoutDurationLastsToTheEnd() {
        Scenario scenario = Examples.load(
                NETWORK + "workload: {type: ping}\nfaults: [{type: pause, at: 3 s, nodes: {count: 1}}]\n");

        assertEquals(Fault.FOREVER, scenario.mesh().faults().get(0).duration());
    }

    @Test
    void boundsWithUnitsAreComparedInThoseOfTheMetric() {
        Expectation expectation = expectation(
                        "at_least: 10 ms, at_most: 1.5 s, equals: 1 s, tolerance: {absolute: 50 ms}")
                .in("ms");

        assertEquals(10, expectation.atLeast());
        assertEquals(1500, expectation.atMost());
        assertEquals(
                new Expectation.Target(new Expectation.Constant(1000), new Expectation.Absolute(50)),
                expectation.target());
        assertEquals(0.05, expectation("at_most: 5 %").in("").atMost());
    }

    @Test
    void boundsWithAndWithoutUnitsDoNotMix() {
        assertTrue(Examples.messageOf(
                        NETWORK + "workload: {type: ping}\nexpect: [{metric: a, at_least: 1, at_most: 2 s}]\n")
                .contains("expect[0] mixes values with and without units"));
    }

    @Test
    void axesTakeUnitsEqualRatiosCompanionsAndKinds() {
        Scenario scenario = Examples.load(
                NETWORK
                        + """
                workload: {type: ping}
                sweep:
                  axes:
                    - {key: workload.interval, from: 500 ms, to: 50 s, steps: 3, scale: log, with: {network.nodes: [5, 6, 7]}}
                    - {key: workload, values: [{type: ping}, {type: gossip, messages: 3}]}
                """);
        Sweep sweep = java.util.Objects.requireNonNull(scenario.sweep());

        assertEquals(
                List.of("500 ms", "5000 ms", "50000 ms"), sweep.axes().get(0).values());
        assertEquals(6, sweep.points().size());
        Scenario last = sweep.points().get(5).scenario();
        assertEquals(7, last.mesh().network().nodes().count());
        assertEquals("gossip", last.mesh().workload().type());
        assertEquals(
                Map.of(
                        "workload.interval",
                        "\"50000 ms\"",
                        "network.nodes",
                        "7",
                        "workload",
                        "{type: gossip, messages: 3}"),
                sweep.points().get(5).changes());
    }

    @Test
    void companionsNeedAsManyValues() {
        assertTrue(Examples.messageOf(NETWORK
                        + "workload: {type: ping}\n"
                        + "sweep: {axes: [{key: seed, values: [1, 2], with: {network.nodes: [2, 3, 4]}}]}\n")
                .contains("\"network.nodes\" has 3 values; its axis has 2"));
    }

    private static Expectation expectation(String text) {
        return Examples.load(NETWORK + "workload: {type: ping}\nexpect: [{metric: ping.delay_mean, " + text + "}]\n")
                .expectations()
                .get(0);
    }
}
