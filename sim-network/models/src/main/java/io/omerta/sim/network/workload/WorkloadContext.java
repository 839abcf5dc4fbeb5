package io.omerta.sim.network.workload;

import io.omerta.sim.network.Network;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.random.RandomStreams;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * What the workload of one replication is made for.
 *
 * @param network carries its messages and timers
 * @param overlay who is linked to whom
 * @param streams where its randomness comes from: each purpose, and each node, draws from a stream of its own
 * @param faults what will go wrong
 * @param recovery the phase after the last fault, or null if the scenario has no key {@code then}
 */
@API(status = API.Status.STABLE)
public record WorkloadContext(
        Network network, Overlay overlay, RandomStreams streams, List<Fault> faults, @Nullable Recovery recovery) {
    public WorkloadContext {
        faults = List.copyOf(faults);
    }

    /** Without a recovery phase. */
    public WorkloadContext(Network network, Overlay overlay, RandomStreams streams, List<Fault> faults) {
        this(network, overlay, streams, faults, null);
    }
}
