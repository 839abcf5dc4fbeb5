package io.omerta.sim.network.session;

import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.session.owner.OwnedNode;
import java.util.List;
import java.util.OptionalInt;

/** One node of the population, and no other, for an owner who decides for himself. */
final class NodeDesk implements OwnedNode {
    private final int node;
    private final Network network;
    private final SessionPopulation population;
    private final SessionOwners owners;

    NodeDesk(int node, Network network, SessionPopulation population, SessionOwners owners) {
        this.node = node;
        this.network = network;
        this.population = population;
        this.owners = owners;
    }

    @Override
    public int node() {
        return node;
    }

    @Override
    public long nowNanos() {
        return network.kernel().now();
    }

    @Override
    public PeerId peer() {
        return population.peer(node);
    }

    @Override
    public PeerId machine() {
        return population.machineOf(node).peerId();
    }

    @Override
    public List<PeerId> providers() {
        return population.isConsumer(node)
                ? population.providersOf(node).stream().map(population::peer).toList()
                : List.of();
    }

    @Override
    public List<PeerId> meters() {
        return population.meters();
    }

    @Override
    public long
            usualEndMillis() { // In whole minutes: else a recorded answer would be useless as soon as a delay changes.
        return -Math.floorDiv(-owners.lockEndMillis(), 60_000) * 60_000;
    }

    @Override
    public String nameOf(PeerId peer) {
        OptionalInt address = population.address(peer);
        return address.isEmpty() ? "unknown" : network.population().id(address.getAsInt());
    }

    @Override
    public long freeMicros() {
        return owners.freeMicros(node);
    }

    @Override
    public Hash session(ByteString salt) {
        return SessionId.of(peer(), salt, population.identities().hasher());
    }

    @Override
    public void command(SessionCommand.Trigger command, long delayNanos) {
        owners.command(node, command, delayNanos);
    }
}
