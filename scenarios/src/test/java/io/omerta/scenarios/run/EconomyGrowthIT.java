package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.execute.HeapEstimate;
import io.omerta.scenarios.run.model.ScenarioModel;
import io.omerta.scenarios.run.model.UnmeasuredMetric;
import io.omerta.sim.stats.Observation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The objects that an economy of nodes retains, and the lists of complaints that it reads. */
@Isolated
class EconomyGrowthIT {
    private static Scenario economy(int members, int days, String group, String... changes) {
        return ScenarioLoader.loadText(
                "test.yaml", """
                schema_version: 3
                replications: 1
                economy:
                  type: nodes
                  days: %d
                  groups: [{name: members, count: %d, grows_to: %d, %s}]
                """.formatted(days, members, members, group), Path.of(""), List.of(changes));
    }

    @Test
    void nothingStaysOfSettledRentalsAndLittleOfFormerMembers() throws Exception {
        RetainedHeap heap = RetainedHeap.of(economy(
                40,
                300,
                "leaves_per_year: 3, buys: {per_day: 1, hours: 1}, sells: {available: 0.9}",
                "economy.shocks=[{at: 100 d, for: 30 d, stewards_silent: 1}]"));

        assertTrue(heap.metrics().get("trade.wanted") > 10_000);
        // An admission for each identity and a seal for each day remain. Any row for each rental would hold its id.
        assertTrue(heap.instances("Hash") < 2_000, heap.instances("Hash") + " ids");
        assertTrue(heap.instances("nodes.Identity") > 120);
        assertEquals(40, heap.instances("NodeTrader"), 3);
        assertEquals(40, heap.instances("node.Provider"), 3);
    }

    @Test
    void aListOfComplaintsIsKeptOnceAndSharesItsReach() throws Exception {
        Scenario failing = economy(800, 12, "leaves_per_year: 1, buys: {per_day: 0.3, hours: 1}, sells: {breaks: 0.5}");
        RetainedHeap heap = RetainedHeap.of(failing);

        long lists = heap.instances("ComplaintList");
        assertTrue(lists > 500 && lists < 900, lists + " lists");
        assertTrue(
                heap.instances("ComplaintBook$Reach") < 150,
                "more than the last day's lists have a reach of their own");
        assertTrue(heap.heapBytes() < 800 * 15_000, heap.heapBytes() + " bytes");
    }

    @Test
    void theEstimateIsBelowTheHeapOfTheLightestMembers() throws Exception {
        // So many that the megabyte which other tests leave behind or free does not matter.
        Scenario idle = economy(
                8_000,
                10,
                "leaves_per_year: 52, admitted: 0, buys: {per_day: 0.01, hours: 1}, decides: {type: steady}",
                "economy.neighbours=1");
        double estimate = HeapEstimate.of(idle).orElseThrow().bytes();
        double bytes = RetainedHeap.of(idle).heapBytes();

        assertTrue(estimate < bytes && bytes < 3 * estimate, estimate + " against " + bytes);
    }

    @Test
    void weighingAProviderReadsOnlyTheListsThatNameIt(@TempDir Path folder) throws IOException {
        Path plugin = Files.writeString(folder.resolve("Weigher.java"), """
                import io.omerta.protocol.wire.PeerId;
                import io.omerta.sim.economics.nodes.api.*;
                import io.omerta.sim.schema.UnionSchema.Kind;
                import java.util.List;

                public final class Weigher implements TraderKinds, TraderSpec, Trader {
                    public List<Kind<? extends TraderSpec>> kinds() {
                        return List.of(Kind.of("weigher", "Each accuses the next, and weighs the third from it.", List.of(), fields -> this));
                    }
                    public Trader create() { return this; }
                    public List<Metric> metrics() {
                        return List.of(new Metric("lists", "lists read", ""), new Metric("weight", "weights found", ""));
                    }
                    public void day(Member self) {
                        List<PeerId> all = self.market().honestMembers();
                        int place = all.indexOf(self.id());
                        if (self.day() == 0) {
                            self.market().complain(all.get((place + 1) % all.size()));
                        } else {
                            self.report("weight", self.market().complaintWeights(accuser -> {
                                self.report("lists", 1);
                                return false;
                            }).applyAsInt(all.get((place + 3) % all.size())));
                        }
                    }
                }
                """);
        ScenarioModel model = UnmeasuredMetric.model(
                economy(200, 2, "sells: {}, decides: {type: weigher}", "plugins=['" + plugin + "']"));
        model.run();
        Map<String, Double> metrics =
                model.model().observations().stream().collect(Collectors.toMap(Observation::name, Observation::value));

        assertEquals(200 * 1_000, metrics.get("trader.weight.members"));
        assertEquals(200, metrics.get("trader.lists.members"));
    }
}
