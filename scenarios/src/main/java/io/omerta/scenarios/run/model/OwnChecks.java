package io.omerta.scenarios.run.model;

import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.study.ReplicationModel;

/** Finds out whether a workload has properties of its own, beside those that every network has. */
public final class OwnChecks {
    private OwnChecks() {}

    /** True if the workload's model implements {@link ReplicationModel#checks}; it may list them only once they are violated. */
    public static boolean exist(Scenario scenario) {
        try {
            return UnmeasuredMetric.model(scenario).model() instanceof MeshModel mesh
                    && mesh.workload().getClass().getMethod("checks").getDeclaringClass() != ReplicationModel.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("every model has checks()", e);
        }
    }
}
