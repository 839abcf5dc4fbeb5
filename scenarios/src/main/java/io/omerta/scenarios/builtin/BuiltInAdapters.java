package io.omerta.scenarios.builtin;

import io.omerta.scenarios.workload.WorkloadAdapters;
import io.omerta.sim.network.club.ClubSpec;
import io.omerta.sim.network.fuzz.FuzzSpec;
import io.omerta.sim.network.plan.run.PlanSpec;
import io.omerta.sim.network.protocol.ProtocolSpec;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.workload.WorkloadSpec;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/** Says which class speaks for each of Omerta's workloads. */
public final class BuiltInAdapters implements WorkloadAdapters {
    @Override
    public Optional<Object> of(WorkloadSpec workload) {
        if (workload instanceof SessionsSpec sessions) {
            return Optional.of(new SessionsAdapter(sessions));

        } else if (workload instanceof ClubSpec club) {
            return Optional.of(new ClubAdapter(club));
        } else if (workload instanceof PlanSpec spec) {
            return Optional.of(new PlanAdapter(spec.plan()));
        } else if (workload instanceof FuzzSpec history) {
            return Optional.of(new FuzzAdapter(history));
        }
        return workload instanceof ProtocolSpec ? Optional.of(new ProtocolFileAdapter()) : Optional.empty();
    }

    @Override
    public Map<String, String> versions() {
        return Collections.singletonMap(ModelChanges.MANIFEST_KEY, Integer.toString(ModelChanges.revision()));
    }
}
