package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.model.AgentServices;
import io.omerta.scenarios.run.model.ScenarioModel;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.stats.Observation;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the trace hashes of a message changes the hash and nothing else. */
class TracedValuesTest {
    private record Run(String trace, List<Observation> observations, List<String> records) {}

    private static Run run(String file, String... settings) throws Exception {
        Scenario loaded = ScenarioLoader.load(Path.of(file), List.of(settings));
        EventKernel kernel = new PrimitiveKernel(loaded.queue());
        ScenarioModel model = new ScenarioModel(loaded, 1, kernel, AgentServices.recorded(loaded));
        model.run();
        List<String> records = model.model().records().stream()
                .map(table -> Arrays.deepToString(table.rows()))
                .toList();
        return new Run(kernel.trace().sha256(), model.model().observations(), records);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "protocol/restart-from-journal.yaml",
                "protocol/double-lock.yaml",
                "protocol/happy-path.yaml",
                "protocol/random-swarm.yaml"
            })
    void theSameHappensAndBothEnginesGiveOneTrace(String file) throws Exception {
        Run bytes = run(file);
        Run values = run(file, "workload.trace=values");

        assertEquals(bytes.observations(), values.observations());
        assertNotEquals(bytes.trace(), values.trace());
        assertEquals(values, run(file, "workload.trace=values", "workload.engine=reference"));
    }
}
