package io.omerta.sim.network.session;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.session.check.Absences;
import io.omerta.sim.network.session.check.ServiceFacts;
import java.util.function.IntPredicate;

/** What the simulator knows of its full nodes, for the properties that judge them. */
record FullNodeFacts(
        Network network, SessionPopulation population, MachineReach reach, Absences absences, IntPredicate honest)
        implements ServiceFacts {

    int count() {
        return population.nodes();
    }

    String name(int node) {
        return network.population().id(node);
    }

    PeerId peer(int node) {
        return population.peer(node);
    }

    int node(PeerId peer) {
        return population.addressOr(peer, -1);
    }

    @Override
    public boolean hasVms(PeerId provider) {
        return population.serves(provider);
    }

    @Override
    public boolean reachesVm(int consumer, Hash session, PeerId provider) {
        int node = node(provider);
        return hasVms(provider) && population.machineRuns(session) && (node < 0 || reach.isOpen(consumer, node));
    }

    @Override
    public long clockNanos(int node) {
        return network.clockNanos(node);
    }

    @Override
    public long absentNanos(int node) {
        return absences.nanos(node, network.kernel().now());
    }
}
