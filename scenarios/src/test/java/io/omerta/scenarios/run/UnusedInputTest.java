package io.omerta.scenarios.run;

import static io.omerta.scenarios.run.DataRuns.assertSays;
import static io.omerta.scenarios.run.DataRuns.value;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.scenarios.run.model.RunSetup;
import io.omerta.sim.record.RunResult;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnusedInputTest {
    private static final String NETWORK = "preset: omerta, nodes: 30";

    private DataRuns data;

    @BeforeEach
    void open(@TempDir Path folder) {
        data = new DataRuns(folder);
    }

    /** The first setting gives the warning, and the second ends it. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            quoteCharacter = '`',
            textBlock =
                    """
            network.overlay has no effect ... targets: anyone ! {type: gossip, messages: 2, targets: anyone} ! network.overlay={type: random-regular, degree: 4} ! workload={type: gossip, messages: 2}
            network.groups.old has no effect ! {type: ping} ! network.groups={old: {count: 2}} ! faults=[{type: crash, at: 1 s, nodes: {group: old}}]
            network.links from node_0 to node_1 has no effect ! {type: ping, interval: 100 s} ! network.links=[{from: node_0, to: node_1, delay: 1 s}] ! workload.interval=1 s
            """)
    void aWarningEndsWithItsCause(String warning, String workload, String cause, String remedy) {
        assertSays(warning, data.run(NETWORK, "workload=" + workload, cause).warnings());
        assertEquals(
                List.of(),
                data.run(NETWORK, "workload=" + workload, cause, remedy).warnings());
    }

    @Test
    void aPresetsDegreesAreNotPassedOver() {
        String blocks = "workload={type: block-propagation, blocks: 2, interval: 5 s}";
        String network = "preset: simblock-2015, nodes: 30";

        assertSays("degree distribution", Runs.unmet(data.run(network, blocks)));
        assertEquals(List.of(), Runs.unmet(data.run(network + ", overlay: {type: random-degree}", blocks)));
    }

    @Test
    void aPlugInNeedsNoCodeToReportWhatItIgnores() {
        data.write(
                "Lazy.java",
                """
                import io.omerta.sim.network.workload.*;
                import io.omerta.sim.schema.*;
                import java.util.List;

                public class Lazy implements WorkloadKinds {
                    static final Key<Long> SIZE = Key.withDefault("size", QuantitySchema.size(), "1 kB", "Read late.");
                    static final Key<Long> SPARE = Key.withDefault("spare", QuantitySchema.size(), "1 kB", "Never read.");

                    public List<UnionSchema.Kind<? extends WorkloadSpec>> kinds() {
                        return List.of(UnionSchema.Kind.of("lazy", "Pings.", List.of(SIZE, SPARE), keys -> ModelledWorkload.of(
                                "lazy", context -> new WorkloadSpec.Ping(9_000_000_000L, keys.get(SIZE),
                                        WorkloadSpec.Targets.ANYONE, WorkloadSpec.Arrivals.POISSON).model(context))));
                    }
                }
                """);

        assertEquals(
                List.of(
                        "Warning: network.overlay has no effect: the workload never asked for a node's neighbours",
                        "Warning: workload.spare has no effect: the model never read it"),
                data.run(
                                NETWORK + ", overlay: {type: random-regular, degree: 4}",
                                "plugins=[Lazy.java]",
                                "workload={type: lazy, size: 2 kB, spare: 2 kB}")
                        .warnings());
        assertEquals(
                List.of(),
                data.run(NETWORK, "plugins=[Lazy.java]", "workload={type: lazy, spare: 1000 B}")
                        .warnings());
        assertSays(
                "the plug-in Lazy.java has no effect",
                data.run(NETWORK, "plugins=[Lazy.java]").warnings());
        assertEquals(
                List.of(),
                data.run(
                                NETWORK,
                                "plugins=[Lazy.java]",
                                "variants=[{name: plain}, {name: own, set: {workload: {type: lazy}}}]")
                        .warnings());
    }

    @Test
    void aRunNamesItsEffectiveNetworkAndWhereVariantsDiffer() {
        RunResult result = data.run(
                NETWORK + ", connections: {dsl: 1}",
                "faults=[{type: crash, at: 5 s, nodes: {count: 1}}]",
                "variants=[{name: lossy}, {name: clean, set: {network.loss: off}}]");

        assertSays(
                "Nodes=30 nodes on preset omerta ... Overlay=complete; not used ... Loss=0.5 % on access links [lossy]; off [clean] ... Contention=queues ... Faults=crash at 5",
                RunSetup.lines(result));
    }

    @Test
    void thePrototypesSatelliteIsExplainedAndACorrectOneOffered() {
        String japan = NETWORK + ", regions: {japan: 1}, connections: ";

        assertSays("round trip ... geostationary", RunSetup.lines(data.run(japan + "{satellite_geo: 1}")));
        assertEquals(2 * 300 + 2, value(data.run(japan + "{geostationary: 1}"), "network.delay_mean"), 0.5);
    }
}
