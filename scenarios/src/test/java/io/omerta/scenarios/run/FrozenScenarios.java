package io.omerta.scenarios.run;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.model.Variant;
import io.omerta.sim.network.workload.SessionsSpec;
import java.nio.file.Path;
import java.util.List;

/** Scenarios of protocol v1 and of the prototype's economies run only with {@code -Domerta.frozen=all}. */
final class FrozenScenarios {
    private static final boolean ARE_INCLUDED = "all".equals(System.getProperty("omerta.frozen"));

    private FrozenScenarios() {}

    /** Loads the file in any case, so that one that has become invalid is noticed. */
    static boolean isIncluded(Path file) {
        return !isFrozen(ScenarioLoader.load(file, List.of())) || ARE_INCLUDED;
    }

    private static boolean isFrozen(Scenario scenario) {
        if (!scenario.variants().isEmpty()) {
            return scenario.variants().stream().map(Variant::scenario).allMatch(FrozenScenarios::isFrozen);
        }
        if (scenario.subject() instanceof Subject.Economy economy) {
            return economy.study().getClass().getPackageName().startsWith("io.omerta.sim.economics.")
                    && !economy.study().type().equals("nodes");
        }
        return scenario.mesh().workload() instanceof SessionsSpec sessions && !sessions.isMetered();
    }
}
