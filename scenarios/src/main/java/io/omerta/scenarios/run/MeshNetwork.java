package io.omerta.scenarios.run;

import io.omerta.scenarios.model.NetworkModel;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NetworkOptions;
import io.omerta.sim.network.delay.PropagationDelays;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.FaultInjector;
import io.omerta.sim.network.fault.NodeSelection;
import io.omerta.sim.network.region.NetworkPreset;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.random.RandomStreams;
import java.util.List;
import java.util.Objects;
import org.apiguardian.api.API;

/** Builds the network that a scenario describes, on whatever kernel: that of a run, or one that follows the clock. */
@API(status = API.Status.STABLE)
public final class MeshNetwork {
    private MeshNetwork() {}

    /** The nodes and their links, without faults. */
    public static Network build(NetworkModel model, EventKernel kernel, RandomStreams streams) {
        return build(model, kernel, streams, streams);
    }

    /**
     * The same nodes in the same places, whose messages may have another luck.
     *
     * @param places draws where nodes are
     * @param luck draws what becomes of messages
     */
    public static Network build(NetworkModel model, EventKernel kernel, RandomStreams places, RandomStreams luck) {
        NetworkOptions options = new NetworkOptions(
                model.contention(),
                model.loss(),
                Objects.requireNonNullElse(model.bufferNanos(), NetworkOptions.DEFAULT.queueLimitNanos()),
                NetworkOptions.DEFAULT.heldLimit(),
                model.paths());
        Network network =
                new Network(kernel, population(model, places), PropagationDelays.of(model.preset()), options, luck);
        if (model.transport() != null) {
            network.useReliableTransport(model.transport());
        }
        return network;
    }

    /** Who is where. */
    @API(status = API.Status.INTERNAL)
    public static NodePopulation population(NetworkModel model, RandomStreams places) {
        NetworkPreset preset = model.preset();
        NodePopulation all = model.nodes() instanceof NetworkModel.Listed listed
                ? NodePopulation.of(preset, listed.members())
                : NodePopulation.of(preset, model.nodes().count(), places);
        return NodeSelection.grouped(
                model.nodes() instanceof NetworkModel.Named named ? all.withIds(named.ids()) : all,
                model.groups(),
                places);
    }

    /** Schedules what goes wrong; what is given back counts it. */
    public static FaultInjector strike(Network network, List<Fault> faults, RandomStreams streams) {
        FaultInjector injector = new FaultInjector(
                network.kernel(), network.conditions(), network.control(), network.population(), streams);
        injector.schedule(faults);
        return injector;
    }
}
