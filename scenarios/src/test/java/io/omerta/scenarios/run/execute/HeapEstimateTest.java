package io.omerta.scenarios.run.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.Runs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

public class HeapEstimateTest {
    public static Scenario benchmark(String... settings) {
        List<String> overrides = new ArrayList<>(List.of("schema_version=2", "expect=[]"));
        overrides.addAll(List.of(settings));
        return ScenarioLoader.load(Path.of("protocol", "thousand-nodes-v3.yaml"), overrides);
    }

    private static String inOneGib(String... settings) {
        return HeapEstimate.shortage(benchmark(settings), 1L << 30).orElse("fits");
    }

    @Test
    void aRunThatCannotFitIsRefusedBeforeItStarts() {
        Scenario huge = benchmark("network.nodes=100000");
        String message =
                assertThrows(InvalidInputException.class, () -> Runs.run(huge)).getMessage();
        for (String part : List.of("MiB of heap", "100,000 full nodes holds 100,000 locks", "type: payments", "-Xmx")) {
            assertTrue(message.contains(part), message);
        }
    }

    @Test
    void onlyLocksThatAreHeldAtTheSameTimeCount() {
        assertEquals("fits", inOneGib("workload.days=365"));
        assertEquals("fits", inOneGib("workload.days=365", "duration=365 d", "workload.metered.grace=0 d"));
        assertTrue(inOneGib("workload.days=365", "duration=365 d").contains("15,000 locks"));
    }

    @Test
    void otherCausesAreNamedToo() {
        assertTrue(inOneGib("network.nodes=3000", "duration=1 min", "network.overlay={type: complete}")
                .contains("2999 links"));
        assertTrue(inOneGib("network.nodes=3000", "workload.metered.from=1 h").contains("protocol v1"));
    }

    @Test
    void paymentsFitWhileNodesShareALedger() {
        String payments = "workload={type: payments, days: 30, purchases: {per_day: 1}}";
        assertEquals("fits", inOneGib(payments, "duration=60 d", "network.nodes=3000"));
        assertTrue(inOneGib(payments, "duration=60 d", "network.nodes=3000", "workload.engine=reference")
                .contains("3,000 private ledgers"));
    }
}
