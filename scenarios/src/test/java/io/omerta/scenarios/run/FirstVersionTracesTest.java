package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.model.AgentServices;
import io.omerta.scenarios.run.model.ScenarioModel;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.PrimitiveKernel;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A trace covers every byte of every message, and those of sessions of version 1 stay as they are from release to release. */
class FirstVersionTracesTest {
    @ParameterizedTest
    @CsvSource({
        "happy-path, 4c6aa0514e743833da7813cc307e89cd57f0a4478474e59734835c265b248804",
        "restart-from-journal, 038a8c768c7e71dbfc87b4ce3c281ab03a9a572f0b539ff25db2334085c8dfda"
    })
    void seedOneGivesTheTraceThatItAlwaysGave(String name, String sha256) throws Exception {
        Scenario scenario = ScenarioLoader.load(Path.of("version-1", name + ".yaml"), List.of());
        EventKernel kernel = new PrimitiveKernel(scenario.queue());
        new ScenarioModel(scenario, 1, kernel, AgentServices.recorded(scenario)).run();
        assertEquals(sha256, kernel.trace().sha256());
    }
}
