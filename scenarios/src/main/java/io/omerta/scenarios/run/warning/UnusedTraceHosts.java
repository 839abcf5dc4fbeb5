package io.omerta.scenarios.run.warning;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.MeshNetwork;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.NodeSelection;
import io.omerta.sim.network.fault.RecordedChurn;
import io.omerta.sim.network.measured.FileNotes;
import io.omerta.sim.network.measured.SessionTable;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/** Where a churn trace and the nodes that follow it do not fit: hosts left out or reused, and a trace that ends early. */
final class UnusedTraceHosts {
    private UnusedTraceHosts() {}

    /** @param number of the fault in the scenario; nodes are those of the first replication */
    static void add(int number, RecordedChurn declared, Scenario scenario, List<Warning> idle) {
        RandomStreams streams = new RandomStreams(scenario.seed());
        NodePopulation population = MeshNetwork.population(scenario.mesh().network(), streams);
        RecordedChurn churn = declared.on(population);
        int[] nodes = new NodeSelection(population)
                .select(churn.nodes(), streams.stream("fault.nodes", number), new BitSet()).stream()
                        .toArray();
        BitSet followed = new BitSet();
        List<String> steady = new ArrayList<>();
        for (int place = 0; place < nodes.length; place++) {
            int host = churn.hostOf(nodes[place], place);
            if (host < 0) {
                steady.add(population.id(nodes[place]));
            } else {
                followed.set(host);
            }
        }
        String trace = "the trace of faults[" + number + "] ";
        List<SessionTable.History> hosts = churn.matching().histories();
        List<String> leftOut = IntStream.range(0, hosts.size())
                .filter(host -> !followed.get(host))
                .mapToObj(host -> hosts.get(host).host())
                .toList();
        if (!leftOut.isEmpty()) {
            idle.add(new Warning(
                    WarningId.CHURN_TRACE, trace + "has hosts that no node follows: " + FileNotes.list(leftOut)));
        }
        if (!steady.isEmpty()) {
            idle.add(new Warning(
                    WarningId.FAULT_NOT_INJECTED,
                    trace + "has no host for these nodes, which stay up: " + FileNotes.list(steady)
                            + "; leave them out of faults[" + number + "].nodes"));
        }
        if (nodes.length - steady.size() > followed.cardinality()) {
            idle.add(new Warning(
                    WarningId.CHURN_TRACE,
                    trace + "is reused: " + (nodes.length - steady.size()) + " nodes follow "
                            + FileNotes.count(followed.cardinality(), "host") + ", so some leave at the same instant"));
        }
        long end = churn.hosts().stream()
                .flatMap(List::stream)
                .mapToLong(SessionTable.Session::untilNanos)
                .max()
                .orElse(0);
        Long duration = scenario.durationNanos();
        if (duration != null && end < Math.min(churn.duration(), duration - churn.at())) {
            idle.add(
                    new Warning(
                            WarningId.TRACE_ENDED,
                            trace + "ends after " + VirtualTime.format(end)
                                    + ", and all its nodes are down from then on; shorten the fault or the run, or check unit"));
        }
    }
}
