package io.omerta.scenarios.run.model;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.record.Highlights;
import java.util.List;
import java.util.Locale;

/** When something goes wrong in a scenario, for those who look at what happened. */
public final class FaultTimes {
    private static final double NANOS_PER_SECOND = 1e9;

    private FaultTimes() {}

    /** Nothing for a scenario without a network, or one whose faults are drawn anew in every replication. */
    public static List<Highlights.Stretch> of(Scenario scenario) {
        if (!(scenario.subject() instanceof Subject.Mesh mesh) || scenario.swarm() != null) {
            return List.of();
        }
        return mesh.faults().stream()
                .map(fault -> new Highlights.Stretch(
                        label(fault),
                        fault.at() / NANOS_PER_SECOND,
                        end(fault) == Long.MAX_VALUE ? Double.POSITIVE_INFINITY : end(fault) / NANOS_PER_SECOND))
                .toList();
    }

    public static String label(Fault fault) {
        return fault.getClass()
                .getSimpleName()
                .replaceAll("(?<=[a-z])(?=[A-Z])", " ")
                .toLowerCase(Locale.ROOT);
    }

    /** {@link Long#MAX_VALUE} if it lasts to the end. */
    public static long end(Fault fault) {
        return fault.duration() == Fault.FOREVER ? Long.MAX_VALUE : fault.at() + fault.duration();
    }
}
