package io.omerta.scenarios.run.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Full nodes prune no history, so their estimate of the heap grows with the length of a run. That of an economy follows its members. */
class HistoryHeapTest {
    @Test
    void theHistoryOfProtocolV3CountsForTheWholeRun() {
        String shortage = HeapEstimate.shortage(
                        years("protocol/thousand-nodes-v3.yaml", "duration=1825 d", "workload.days=1825"), 2L << 30)
                .orElseThrow();

        assertTrue(shortage.contains("the history of 1,825,000 rentals"), shortage);
        assertEquals(Optional.empty(), HeapEstimate.shortage(years("protocol/thousand-nodes-v3.yaml"), 2L << 30));
    }

    @Test
    void anEconomyCountsItsPresentAndFormerMembers() {
        String file = "economics/nodes/v3/growth.yaml";
        String large = "economy.groups=[{name: members, count: 100000, grows_to: 100000, leaves_per_year: 1,"
                + " buys: {per_day: 0.1, hours: 4}, sells: {price: 1 cr}}]";
        String shortage = HeapEstimate.shortage(years(file, "variants=[]", large), 1L << 28)
                .orElseThrow();

        assertTrue(shortage.contains("about 599,042 present and former members"), shortage);
        assertEquals(Optional.empty(), HeapEstimate.shortage(years(file), 1L << 28));
        String staying = large.replace("year: 1", "year: 0");
        assertTrue(HeapEstimate.shortage(years(file, "variants=[]", staying), 1L << 28)
                .isPresent());
        assertEquals(
                Optional.empty(),
                HeapEstimate.shortage(
                        years(file, "variants=[]", staying.replace("per_day: 0.1", "per_day: 0")), 1L << 28));
    }

    private static Scenario years(String file, String... settings) {
        return ScenarioLoader.load(Path.of(file), List.of(settings));
    }
}
