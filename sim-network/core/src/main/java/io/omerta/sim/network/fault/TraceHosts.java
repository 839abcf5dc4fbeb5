package io.omerta.sim.network.fault;

import io.omerta.sim.network.measured.DataError;
import io.omerta.sim.network.measured.FileNotes;
import io.omerta.sim.network.measured.HostNames;
import io.omerta.sim.network.measured.MeasuredNetwork;
import io.omerta.sim.network.measured.SessionTable.History;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.schema.Names;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Which host of a churn trace each node follows. Without any match by name, nodes take the hosts in order.
 *
 * @param file the trace, as the scenario names it
 * @param byNode index of the host, by index of the node that has its name
 * @param byRegion the same by index of the region or measured host
 */
public record TraceHosts(
        String file, List<History> histories, Map<Integer, Integer> byNode, Map<Integer, Integer> byRegion) {
    /** @param byName null to match by name if any name is known */
    static TraceHosts match(String file, List<History> histories, @Nullable Boolean byName, Names names) {
        Map<Integer, Integer> byNode = new TreeMap<>();
        Map<Integer, Integer> byRegion = new TreeMap<>();
        HostNames nodes = HostNames.of(names.all(Names.Kind.NODE));
        // A host called "asia" says nothing about all the nodes in a preset's continent, unless the scenario asks for
        // that.
        boolean regionsAreHosts = Objects.equals(byName, true) || MeasuredNetwork.nodes(names) != null;
        HostNames regions = HostNames.of(regionsAreHosts ? names.all(Names.Kind.REGION) : List.of());
        for (int host = 0; host < histories.size() && !Objects.equals(byName, false); host++) {
            History history = histories.get(host);
            int node = Math.max(
                    names.indexOf(Names.Kind.NODE, history.host()), nodes.find(history.host(), history.line()));
            int region = node >= 0 ? -1 : regions.find(history.host(), history.line());
            if (node >= 0) {
                byNode.put(node, host);
            } else if (region >= 0) {
                byRegion.put(region, host);
            }
        }
        TraceHosts hosts = new TraceHosts(file, histories, byNode, byRegion);
        if (Objects.equals(byName, true) && !hosts.isByName() && names.nodes() >= 0) {
            throw new DataError(
                    histories.get(0).line(),
                    "neither " + FileNotes.quote(histories.get(0).host()) + " nor any other host is in the network",
                    "rename them, or set match: order");
        }
        return hosts;
    }

    public boolean isByName() {
        return !byNode.isEmpty() || !byRegion.isEmpty();
    }

    String description() {
        return isByName() ? (byNode.size() + byRegion.size()) + " matched by name" : "given to the nodes in order";
    }

    /** The same with the nodes of each region matched. */
    TraceHosts on(NodePopulation population) {
        Map<Integer, Integer> all = new TreeMap<>(byNode);
        for (int node = 0; node < population.nodes() && !byRegion.isEmpty(); node++) {
            Integer host = byRegion.get(population.regionOf(node));
            if (host != null) {
                all.putIfAbsent(node, host);
            }
        }
        return new TraceHosts(file, histories, all, byRegion);
    }
}
