package io.omerta.scenarios.workload;

import io.omerta.sim.network.workload.WorkloadSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Implements this package's interfaces for workloads that cannot, because their modules lie below this one. A plug-in needs no adapter.
 */
public interface WorkloadAdapters {
    /** Those on the program's own class path. */
    List<WorkloadAdapters> ALL =
            ServiceLoader.load(WorkloadAdapters.class, WorkloadAdapters.class.getClassLoader()).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList();

    /** The object that implements them for a workload; empty for somebody else's. */
    Optional<Object> of(WorkloadSpec workload);

    /** Entries for a run's manifest, by which a replay tells that these workloads have changed. */
    Map<String, String> versions();
}
