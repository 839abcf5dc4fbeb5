package io.omerta.scenarios.run.warning;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.run.model.FaultTimes;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Study;
import java.util.ArrayList;
import java.util.List;

/** Faults that never struck, because every replication was over before: a run says nothing of them. */
public final class UnusedFaults {
    private UnusedFaults() {}

    /** A warning for each. */
    public static List<Warning> of(Scenario scenario, Study study) {
        List<Warning> warnings = new ArrayList<>();
        double endSeconds = study.observations("run.virtual_time").stream()
                .mapToDouble(Observation::value)
                .max()
                .orElse(Double.POSITIVE_INFINITY);
        if (scenario.subject() instanceof Subject.Mesh mesh && scenario.swarm() == null) {
            for (int i = 0; i < mesh.faults().size(); i++) {
                Fault fault = mesh.faults().get(i);
                if (fault.at() > endSeconds * VirtualTime.SECOND) {
                    warnings.add(new Warning(
                            WarningId.FAULT_NOT_INJECTED,
                            "faults[" + i + "], a "
                                    + FaultTimes.label(fault) + " at "
                                    + VirtualTime.format(fault.at())
                                    + ", was never injected: every replication had ended by "
                                    + VirtualTime.format((long) (endSeconds * VirtualTime.SECOND))));
                }
            }
        }
        return warnings;
    }
}
