package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is measured of money when whole peers go and come back. */
class AbsentPeersTest {

    /** One peer is away for the first lock of an account and there for its second. */
    @Test
    void whoComesBackCountsAllPayments() {
        Map<String, Double> seen = run(
                "duration=31 h",
                "faults=[{type: crash, at: 5 min, duration: 8 h, nodes: [node_4]}]",
                "workload.locks=[{at: 10 min, consumer: node_0, provider: node_1, amount: 1 cr},"
                        + " {at: 9 h, consumer: node_0, provider: node_2, amount: 1 cr}]");
        assertEquals(2.0, seen.get("sessions.paid"));
        assertEquals(0.0, seen.get("violations.bounded-losses"));
        assertEquals(100.0, seen.get("books.confirmed"));
    }

    @Test
    void aMachineThatDiesWithItsNodeHasServedWhatWasPaid() {
        Map<String, Double> seen = run(
                "duration=1 h",
                "workload.metered={machines: {boot: 1 s}}",
                "faults=[{type: crash, at: 25 min, duration: 8 h, nodes: [node_1]}]",
                "workload.locks=[{at: 10 min, consumer: node_0, provider: node_1, amount: 1 cr}]");
        assertEquals(1.0, seen.get("metering.ended"));
        assertEquals(0, seen.getOrDefault("metering.ahead", Double.NaN), 10, "one receipt may be on its way");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "type: pause, nodes: [node_0]|0",
                "type: crash, nodes: [node_0]|0",
                "type: loss, nodes: [node_0], probability: 1|1"
            })
    void aPauseIsPutDownToTheNetworkOnlyIfBothSidesWereThere(String fault, double ofNetwork) {
        Map<String, Double> seen = run(
                "duration=1 h",
                "faults=[{" + fault + ", at: 15 min, duration: 2 min}]",
                "workload.locks=[{at: 10 min, consumer: node_0, provider: node_1, amount: 1 cr}]");
        double pauses = seen.getOrDefault("metering.pauses", 0.0);
        assertTrue(pauses >= 1);
        assertEquals(ofNetwork * pauses, seen.get("metering.network_pauses"));
    }

    private static Map<String, Double> run(String... changes) {
        List<String> all = new ArrayList<>(List.of(
                "replications=1",
                "expect=[]",
                "network.nodes=5",
                "network.overlay={type: complete}",
                "workload={type: sessions, session_duration: 20 min, metered: {lock_duration: 1 h}}"));
        all.addAll(List.of(changes));
        return Runs.metrics(Runs.run(ScenarioLoader.load(Path.of("protocol", "laptops.yaml"), all)));
    }
}
