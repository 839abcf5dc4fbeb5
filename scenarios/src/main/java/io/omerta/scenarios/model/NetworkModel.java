package io.omerta.scenarios.model;

import io.omerta.sim.network.Contention;
import io.omerta.sim.network.PathOverride;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.overlay.OverlaySpec;
import io.omerta.sim.network.region.NetworkPreset;
import io.omerta.sim.network.region.NodePlacement;
import io.omerta.sim.network.transport.TransportOptions;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The network of a scenario.
 *
 * @param preset the preset, with the scenario's own shares, assignment and delay law put in
 * @param nodes who there is
 * @param contention whether simultaneous messages share access links
 * @param loss whether access types lose messages
 * @param overlay who is linked to whom
 * @param paths exceptions for single paths, each for one direction
 * @param groups of nodes that faults and workloads name
 * @param transport the reliable transport; null for datagrams
 * @param bufferNanos what each queue holds, as a time at its link's rate; null for the default
 */
@API(status = API.Status.STABLE)
public record NetworkModel(
        NetworkPreset preset,
        Nodes nodes,
        Contention contention,
        boolean loss,
        OverlaySpec overlay,
        List<PathOverride> paths,
        Map<String, NodeSelector> groups,
        @Nullable TransportOptions transport,
        @Nullable Long bufferNanos) {
    public NetworkModel {
        groups = Collections.unmodifiableMap(new LinkedHashMap<>(groups));
        paths = List.copyOf(paths);
    }

    /** Who there is. */
    public sealed interface Nodes {
        /** Number of nodes. */
        int count();

        /** The name of a node that there is. */
        String id(int node);
    }

    /** Nodes named node_0, node_1 ..., given regions and access types by the shares of the preset. */
    public record Counted(int count) implements Nodes {
        @Override
        public String id(int node) {
            return "node_" + node;
        }
    }

    /** Nodes with the names of a file, given regions and access types by the shares of the preset. */
    public record Named(List<String> ids) implements Nodes {
        public Named {
            ids = List.copyOf(ids);
        }

        @Override
        public int count() {
            return ids.size();
        }

        @Override
        public String id(int node) {
            return ids.get(node);
        }
    }

    /** Nodes named one by one. */
    public record Listed(List<NodePlacement> members) implements Nodes {
        public Listed {
            members = List.copyOf(members);
        }

        @Override
        public int count() {
            return members.size();
        }

        @Override
        public String id(int node) {
            return members.get(node).id();
        }
    }
}
