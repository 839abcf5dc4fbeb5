package io.omerta.scenarios.hunt;

import io.omerta.scenarios.model.NetworkModel;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.network.client.ClientsSpec;
import io.omerta.sim.schema.text.Resolved;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Where and when faults are of use in a scenario.
 *
 * @param servers the nodes from this number on are ready-made clients
 * @param endNanos no fault begins later
 * @param healedNanos no effect of a fault lasts longer
 */
record Arena(NetworkModel.Nodes nodes, int servers, long endNanos, long healedNanos) {
    /** @param wholeNanos how long the undisturbed run lasts */
    static Arena of(Scenario scenario, long wholeNanos, FaultModel model) {
        NetworkModel.Nodes nodes = scenario.mesh().network().nodes();
        ClientsSpec clients = ClientsSpec.of(scenario.mesh().workload());
        Long duration = scenario.durationNanos();
        if (clients != null) {
            long busy = clients.operations() == null
                    ? clients.untilNanos()
                    : clients.operations().stream()
                                    .mapToLong(ClientsSpec.Planned::atNanos)
                                    .max()
                                    .orElse(0)
                            + clients.timeoutNanos();
            // The last phase must fit between the faults and the end.
            long healed = Math.min(
                    model.healedNanos(),
                    duration == null
                            ? Long.MAX_VALUE
                            : Math.max(
                                    Math.min(busy, duration),
                                    duration - clients.settleNanos() - 2 * clients.timeoutNanos()));
            return new Arena(nodes, clients.servers(nodes.count()), Math.max(1, Math.min(busy, healed)), healed);
        }
        // With faults a run may go on to timeouts that the undisturbed one never reaches.
        long end = Objects.requireNonNullElse(duration, wholeNanos);
        return new Arena(nodes, nodes.count(), Math.max(1, Math.min(end, model.healedNanos())), model.healedNanos());
    }

    /** As YAML. */
    String id(int node) {
        return Resolved.quote(nodes.id(node));
    }

    /** As YAML. */
    String ids(IntStream some) {
        return some.mapToObj(this::id).collect(Collectors.joining(", ", "[", "]"));
    }

    /** As YAML. */
    String allServers() {
        return servers == nodes.count() ? "all" : ids(IntStream.range(0, servers));
    }
}
