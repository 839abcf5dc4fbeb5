package io.omerta.scenarios.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Variant;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SettingColumnsTest {
    private static List<Variant> variants(int expectations) {
        String text = """
                schema_version: 3
                description: "One\\n\\nseed: 9\\n"
                network: {preset: omerta, nodes: 4}
                workload: {type: gossip, fanout: 3}
                faults: [{type: crash, at: 1 s, nodes: {count: 1}}]
                variants:
                  - {name: plain}
                  - name: other
                    set: {description: Two, seed: 2, workload.fanout: 2, "faults[0].nodes.count": 2, report.notes: [x]}
                expect:
                """ + "  - {metric: gossip.coverage, at_least: 0.5}\n".repeat(expectations);
        return ScenarioLoader.loadText("a.yaml", text, Path.of(""), List.of()).variants();
    }

    @Test
    void aVariantHasTheScenariosValueOfWhatOnlyOthersChange() {
        assertEquals(
                Map.of(
                        "description", "One\n\nseed: 9\n",
                        "seed", "1",
                        "workload.fanout", "3",
                        "faults[0].nodes.count", "1",
                        "report.notes", "[]"),
                SettingColumns.ofVariants(variants(1)).getFirst());
    }

    private static long allocatedFor(List<Variant> variants) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        SettingColumns.ofVariants(variants);
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void keysThatNoVariantChangesAreNotParsed() {
        List<Variant> few = variants(1);
        allocatedFor(few); // loads classes
        long forFew = allocatedFor(few);
        long forMany = allocatedFor(variants(300));

        assertTrue(forMany < 2 * forFew, forMany + " bytes against " + forFew);
    }
}
