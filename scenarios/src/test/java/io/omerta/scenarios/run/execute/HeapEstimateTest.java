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
        List<String> overrides = new ArrayList<>(List.of("expect=[]"));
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
        for (String part :
                List.of("MiB of heap", "100,000 full nodes holds 100,000 locks", "economy.type: nodes", "-Xmx")) {
            assertTrue(message.contains(part), message);
        }
    }

    @Test
    void onlyRentalsWithinTheDurationCount() {
        assertEquals("fits", inOneGib("workload.days=365"));

        assertTrue(inOneGib("workload.days=365", "duration=365 d").contains("the history of 365,000 rentals"));
    }

    @Test
    void otherCausesAreNamedToo() {
        assertTrue(inOneGib("network.nodes=3000", "duration=1 min", "network.overlay={type: complete}")
                .contains("2999 links"));
    }
}
