package io.omerta.scenarios.run;

import static io.omerta.scenarios.run.DataRuns.assertSays;
import static io.omerta.scenarios.run.DataRuns.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.record.RunResult;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Settings whose defaults can decide a result, and ways to name nodes. */
class NetworkSettingsTest {
    private static final String GRAPH = "preset: {topology: g.csv}, nodes: measured";

    private DataRuns data;

    @BeforeEach
    void open(@TempDir Path folder) {
        data = new DataRuns(folder);
        data.write("g.csv", "from,to,delay_ms,bandwidth / a,b,10,800 kbit/s");
    }

    @Test
    void aBufferBoundsTheWaitAtAnEdge() {
        RunResult result = data.run(
                GRAPH + ", buffer: 300 ms", "workload={type: ping, interval: 25 ms, size: 5 kB, arrivals: periodic}");
        assertEquals(300 + 50 + 10, value(result, "network.delay_mean"), 3);
        assertEquals(0.5, value(result, "network.drop_rate"), 0.01);
        assertSays("full queues dropped", result.warnings());
        assertSays(
                "network.buffer has no effect",
                data.run(GRAPH + ", contention: none, buffer: 1 s").warnings());
    }

    @Test
    void connectionsThatFillTheDefaultBufferAreInconclusive() {
        String network = GRAPH + ", transport: reliable";
        String uploads = "workload={type: ping, interval: 30 s, size: 600 kB, arrivals: periodic}";
        assertSays("set network.buffer", Runs.unmet(data.run(network, uploads)));
        assertEquals(List.of(), Runs.unmet(data.run(network + ", buffer: 100 ms", uploads)));
    }

    @Test
    void datagramsThatWaitOverAMinuteInTheDefaultBufferAreInconclusive() {
        String overload = "workload={type: ping, interval: 1 s, size: 300 kB, arrivals: periodic}";
        assertSays("set network.buffer", Runs.unmet(data.run(GRAPH, overload)));
        assertEquals(List.of(), Runs.unmet(data.run(GRAPH + ", buffer: 1 h", overload)));
        assertEquals(List.of(), Runs.unmet(data.run(GRAPH, overload.replace("300 kB", "120 kB"))));
        String throttle = "faults=[{type: throttle, at: 0 s, nodes: all, factor: 0.001}]";
        assertEquals(List.of(), Runs.unmet(data.run(GRAPH, overload.replace("300 kB", "1 kB"), throttle)));
    }

    @Test
    void theSameHoldsWithoutFaultsAndEdges() {
        String network = "preset: omerta, nodes: 20";
        String overload = "workload={type: gossip, size: 5 MB, interval: 100 ms, messages: 50}";
        assertSays("set network.buffer", Runs.unmet(data.run(network, overload)));
        assertEquals(List.of(), Runs.unmet(data.run(network + ", buffer: 1 h", overload)));
        assertEquals(List.of(), Runs.unmet(data.run(network, overload.replace("5 MB", "5 kB"))));
    }

    @Test
    void busyLinksQueueUnlessTheFileSaysOtherwise() {
        String network = "preset: omerta, nodes: 20";
        String gossip = "workload={type: gossip, messages: 5, size: 1 MB}";
        double usual = value(data.run(network, gossip), "network.delay_mean");
        RunResult unshared = data.run(network + ", contention: none", gossip);

        assertEquals(value(data.run(network + ", contention: queues", gossip), "network.delay_mean"), usual);
        assertTrue(usual > 1.5 * value(unshared, "network.delay_mean"));
        assertEquals(List.of(), unshared.warnings());
    }

    @Test
    void aLinkFaultSlowsAPairForAWhile() {
        RunResult result = data.run(
                GRAPH,
                "workload.arrivals=periodic",
                "faults=[{type: link, at: 20 s, duration: 50 s, from: a, to: b, delay: 400 ms, symmetric: false}]");
        assertEquals(11 + 400 / 4.0, value(result, "network.delay_mean"), 1);
        data.assertRefused("faults ... type: link", GRAPH + ", links: [{from: a, to: b, loss: 0.5, at: 9 s}]");
        data.assertRefused("add delay or loss", GRAPH, "faults=[{type: link, at: 0 s, from: a, to: all}]");
    }

    @Test
    void stationaryChurnHasTheLongRunShareOnlineFromTheStart() {
        String network = "preset: omerta, nodes: 3000";
        String churn = "faults=[{type: churn, at: 0 s, nodes: all, session: 200 s, absence: 800 s";
        for (String shape : List.of("0.4", "1", "3")) {
            RunResult result = data.run(
                    network,
                    "workload={type: ping, interval: 10 s, arrivals: poisson}",
                    churn + ", start: stationary, shape: " + shape + "}]");
            // Three standard deviations of the binomial number online.
            assertEquals(0.2, value(result, "network.sent") / 30_000, 0.023, shape);
        }
        assertSays("20 % ... start: stationary", Runs.unmet(data.run(GRAPH, churn + "}]")));
        assertEquals(List.of(), Runs.unmet(data.run(GRAPH, churn + ", start: online}]")));
    }

    @Test
    void validationQueuesIfValidatorsAreFew() {
        String network = "preset: omerta, nodes: 20, loss: off, overlay: {type: random-regular, degree: 4}";
        String workload = "workload={type: gossipsub, messages: 60, size: 100 B, interval: 10 ms, validation: 200 ms";
        RunResult unlimited = data.run(network, workload + ", validators: 1000}");
        data.assertRefused("workload.validators", network, workload + "}");
        assertEquals(
                value(unlimited, "gossipsub.delay_p99"),
                value(data.run(network, workload + ", validators: 60}"), "gossipsub.delay_p99"));
        assertTrue(value(data.run(network, workload + ", validators: 1}"), "gossipsub.delay_p99")
                > 4 * value(unlimited, "gossipsub.delay_p99"));
    }

    private static String crash(String nodes) {
        return "faults=[{type: crash, at: 1 s, nodes: " + nodes + "}]";
    }

    private List<String> ids(String network, String nodes) {
        return ((NodeSelector.Ids)
                        data.load(network, crash(nodes)).mesh().faults().get(0).nodes())
                .ids();
    }

    @Test
    void aRangeNamesBothEndsAndAllBetween() {
        assertEquals(
                List.of("node_9", "node_10", "node_11", "node_0", "node_2", "node_3"),
                ids("preset: omerta, nodes: 12", "[node_9..node_11, node_0, node_2..3]"));
        data.write("g.csv", "from,to,delay_ms / r2-09,r2-10,1 / r2-10,x1..2,1 / x1..2,7,1 / 7,8,1");
        assertEquals(List.of("r2-09", "r2-10", "x1..2", "7", "8"), ids(GRAPH, "[r2-09..r2-10, x1..2, 7..8]"));
    }

    @Test
    void aWrongRangeIsRefusedWithItsCause() {
        String network = "preset: omerta, nodes: 12";
        data.assertRefused("unknown node id \"node_12\" ... node_0 to node_11", network, crash("[node_3..500]"));
        data.assertRefused("the lower one first", network, crash("[node_5..node_3]"));
        data.assertRefused("neither a node id nor a range", network, crash("[node_1..host_3]"));
        data.assertRefused("the limit is", network, crash("[node_0..999999999]"));
    }

    @Test
    void aDefaultThatDoesNotFitIsReportedInTheUsersText() {
        data.assertRefused("workload.fanout must be below ... {type: gossip}", GRAPH, "workload={type: gossip}");
    }
}
