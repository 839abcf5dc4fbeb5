package io.omerta.scenarios.hunt;

import io.omerta.scenarios.model.NetworkModel;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.workload.Attacker;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.client.ClientsSpec;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.NodeSelector;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Where and when faults are of use in a scenario.
 *
 * @param servers the nodes from this number on are ready-made clients
 * @param cuttable partitions cut only the nodes below this number
 * @param endNanos faults begin and end before this
 * @param healedNanos nothing that they have delayed is under way for longer
 * @param spanNanos the longest time for which one rule may disturb the network
 * @param busyNanos until when work begins, if that is early in the run; else 0
 * @param delayNanos the usual delay of a message
 * @param busiest servers that take part; in a large network, one that is picked blindly would mostly be a bystander
 */
record Arena(
        NetworkModel.Nodes nodes,
        int servers,
        int cuttable,
        long endNanos,
        long healedNanos,
        long spanNanos,
        long busyNanos,
        long delayNanos,
        List<Integer> busiest) {
    /** In a network up to this size, every node is taken to matter. */
    static final int FEW_NODES = 30;

    /** About as many as two sessions have. */
    private static final int BUSIEST = 14;

    /**
     * @param wholeNanos how long the undisturbed run lasts
     * @param steps of that run
     */
    static Arena of(Scenario scenario, FaultModel model, long wholeNanos, RunSteps steps) {
        Subject.Mesh mesh = scenario.mesh();
        ClientsSpec clients = ClientsSpec.of(mesh.workload());
        Long duration = scenario.durationNanos();
        // With faults a run may go on to timeouts that the undisturbed one never reaches.
        long end = Objects.requireNonNullElse(duration, wholeNanos);
        long healed = model.healedNanos();
        if (clients != null) {
            end = clients.operations() == null
                    ? clients.untilNanos()
                    : clients.operations().stream()
                                    .mapToLong(ClientsSpec.Planned::atNanos)
                                    .max()
                                    .orElse(0)
                            + clients.timeoutNanos();
        }
        // A last phase must fit between the faults and the end.
        if (clients != null && duration != null) {
            long lastPhase = clients.settleNanos() + 2 * clients.timeoutNanos();
            healed = Math.min(healed, Math.max(Math.min(end, duration), duration - lastPhase));
        }
        if (mesh.recovery() != null && duration != null) {
            long own = healedAt(mesh.faults());
            healed = Math.min(healed, own + (duration - mesh.recovery().healedNanos()) / 2);
        }
        end = Math.max(1, Math.min(end, healed));
        Attacker attacker = Attacker.of(scenario);
        int servers = servers(scenario);
        return new Arena(
                mesh.network().nodes(),
                servers,
                cuttable(scenario),
                end,
                healed,
                attacker.faultBound().map(Attacker.FaultBound::nanos).orElse(end),
                Math.min(end, attacker.busyNanos(wholeNanos)),
                Math.max(1, Math.min(end / 20, Math.max(VirtualTime.MICROSECOND, steps.delayNanos()))),
                servers > FEW_NODES
                        ? steps.busiest(BUSIEST)
                        : IntStream.range(0, servers).boxed().toList());
    }

    static long healedAt(List<Fault> faults) {
        return faults.stream().mapToLong(Fault::healedAt).max().orElse(0);
    }

    static int servers(Scenario scenario) {
        int nodes = scenario.mesh().network().nodes().count();
        ClientsSpec clients = ClientsSpec.of(scenario.mesh().workload());
        return clients == null ? nodes : clients.servers(nodes);
    }

    private static int cuttable(Scenario scenario) {
        return ProgramSpec.hasDialect(scenario)
                ? servers(scenario)
                : scenario.mesh().network().nodes().count();
    }

    /** The kinds of fault that a scenario's nodes are expected to survive, unless a user names others. */
    static Set<FaultKind> usualKinds(Scenario scenario) {
        if (!ProgramSpec.hasDialect(scenario)) {
            return EnumSet.allOf(FaultKind.class);
        }
        return cuttable(scenario) > 1
                ? EnumSet.of(FaultKind.PARTITION, FaultKind.DELAY_MESSAGE)
                : EnumSet.of(FaultKind.DELAY_MESSAGE);
    }

    /** Whether the workload allows only faults that are short for its run. */
    boolean isBounded() {
        return spanNanos < endNanos;
    }

    /** The longest fault. */
    long longestNanos() {
        return Math.max(1, Math.min(endNanos / 2, spanNanos));
    }

    /** The longest delay of a message by chance. */
    long latestNanos() {
        return Math.max(1, longestNanos() / 3);
    }

    /**
     * The latest end of the faults of a rule.
     *
     * @param fromNanos when its first fault begins
     * @param lingerNanos for how long a fault's effect outlasts it
     */
    long deadline(FaultKind kind, long fromNanos, long lingerNanos) {
        boolean isBounded = isBounded() && !kind.isCrash() && kind != FaultKind.CLOCK;
        long healed = isBounded ? Math.min(healedNanos, fromNanos + spanNanos) : healedNanos;
        return Math.min(endNanos, healed - lingerNanos);
    }

    NodeSelector select(Collection<Integer> some) {
        return some.size() == nodes.count() && some.size() > 1
                ? new NodeSelector.All()
                : new NodeSelector.Ids(some.stream().map(nodes::id).toList());
    }

    NodeSelector one(int node) {
        return select(List.of(node));
    }

    NodeSelector allServers() {
        return select(IntStream.range(0, servers).boxed().toList());
    }
}
