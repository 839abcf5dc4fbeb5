package io.omerta.scenarios.workload;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.sim.network.workload.WorkloadSpec;
import java.util.Optional;

/** Finds the interfaces of this package that a workload implements, itself or through its adapter. */
public final class Capabilities {
    private Capabilities() {}

    public static <T> Optional<T> of(WorkloadSpec workload, Class<T> capability) {
        return capability.isInstance(workload)
                ? Optional.of(capability.cast(workload))
                : WorkloadAdapters.ALL.stream()
                        .flatMap(adapters -> adapters.of(workload).stream())
                        .filter(capability::isInstance)
                        .map(capability::cast)
                        .findFirst();
    }

    /** Empty for a scenario without a workload. */
    public static <T> Optional<T> of(Scenario scenario, Class<T> capability) {
        return scenario.subject() instanceof Subject.Mesh mesh ? of(mesh.workload(), capability) : Optional.empty();
    }
}
