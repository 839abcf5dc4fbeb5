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
import java.util.function.Function;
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
    void anEconomyCountsWhatItsMembersRememberAndFullNodesItsHistory() {
        String economy = """
        schema_version: 3
        economy: {type: nodes, groups: [{name: members, count: 10000, buys: {per_day: 0.1}, sells: {}}]}
        """;
        Function<List<String>, String> inSixtyFourMib = changes -> HeapEstimate.shortage(
                        ScenarioLoader.loadText("economy.yaml", economy, Path.of(""), changes), 64L << 20)
                .orElse("fits");

        assertEquals("fits", inSixtyFourMib.apply(List.of("economy.days=30")));
        assertTrue(inSixtyFourMib.apply(List.of()).contains("10,000 present and former members"));
        assertTrue(inSixtyFourMib
                .apply(List.of("economy.days=30", "full_nodes.members.members=1"))
                .contains("the history of about 30,000 rentals"));
    }

    @Test
    void otherCausesAreNamedToo() {
        assertTrue(inOneGib("network.nodes=3000", "duration=1 min", "network.overlay={type: complete}")
                .contains("2999 links"));
    }
}
