package io.omerta.sim.network.session;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.members.Choice;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.ValueList;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.session.owner.OwnedLedger;
import io.omerta.sim.network.session.owner.OwnedNode;
import io.omerta.sim.network.world.DutyOrder;
import io.omerta.sim.network.world.FullNodes;
import io.omerta.sim.network.world.World;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One node of the population, and no other, for an owner who decides for himself. */
final class NodeDesk implements OwnedNode, OwnedLedger {
    private static final HashDomain REQUEST = HashDomain.of("omerta.simulation.payment_id");

    private final int node;
    private final Network network;
    private final SessionPopulation population;
    private final SessionOwners owners;
    private final ProviderPrices prices;
    private final Invites invites;
    private final Supplier<FullNodes> host;
    private @Nullable CheatingOwner cheat;

    /** @param host is there when the run begins */
    NodeDesk(
            int node,
            Network network,
            SessionPopulation population,
            SessionOwners owners,
            ProviderPrices prices,
            Invites invites,
            Supplier<FullNodes> host) {
        this.prices = prices;
        this.invites = invites;
        this.host = host;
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

    @Override
    public OwnedLedger ledger() {
        return this;
    }

    @Override
    public Optional<PeerLedger> read() {
        return host.get().peerOnPresentDisk(node).map(Peer::ledger);
    }

    @Override
    public List<PeerId> peers() {
        return IntStream.range(0, population.nodes())
                .filter(other -> population.members().joinNanos(other) <= nowNanos())
                .mapToObj(population::peer)
                .toList();
    }

    @Override
    public long clockMillis() {
        return World.clockMillis(network.clockNanos(node));
    }

    @Override
    public DutyOrder.Witnessing witnessing() {
        return host.get().witnessing(node);
    }

    @Override
    public OptionalLong priceMicros() {
        return population.isProvider(node)
                ? OptionalLong.of(prices.present(node).rateMicros())
                : OptionalLong.empty();
    }

    @Override
    public List<PeerId> inviters() {
        return invites.inviters(node, peer());
    }

    @Override
    public boolean hasSignedForFew() {
        return host.get().hasSignedForFew(node);
    }

    @Override
    public void setPrice(long hourlyMicros) {
        host.get().at(node, inputs -> {
            prices.set(node, hourlyMicros);
            inputs.accept(prices.present(node).toInput());
        });
    }

    @Override
    public void askForAppointment(boolean isForced) {
        invites.askForAppointment(node, isForced);
    }

    @Override
    public void follow(PeerId inviter) {
        invites.take(node, inviter);
    }

    @Override
    public PeerId peer(String name) {
        return peers().stream()
                .filter(peer -> nameOf(peer).equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "no peer is called \"" + name + "\"; write names with commas between them, or all"));
    }

    @Override
    public Choice invite(PeerId member) {
        return invites.present(population.address(member).orElseThrow(), node, peer())
                .orElseThrow(() -> new IllegalArgumentException(
                        nameOf(member) + " has no invite for this node, which it does not list"));
    }

    @Override
    public Hash request(String paymentId) {
        return population.identities().hasher().hash(REQUEST, ValueList.of(peer(), new Text(paymentId)));
    }

    @Override
    public void order(LedgerCommand.Pay payment) {
        host.get().command(node, payment.toInput(), 0);
    }

    @Override
    public void order(PeerCommand.Trust trust) {
        host.get().at(node, inputs -> {
            prices.trusted(node, trust);
            inputs.accept(trust.toInput());
        });
    }

    @Override
    public void make(Move move, Map<String, Candidate> known, Runnable signed) {
        host.get().at(node, inputs -> {
            if (cheat == null) {
                cheat = new CheatingOwner(
                        this, population, host.get(), prices.usual().rateMicros());
            }
            try {
                cheat.make(move, known, inputs);
                signed.run();
            } catch (IllegalArgumentException impossible) {
                host.get().refuse(node, String.valueOf(impossible.getMessage()));
            }
        });
    }

    @Override
    public void order(MemberCommand order) {
        if (order instanceof MemberCommand.Follow follow
                && read().filter(own -> own.node().office().goesBack(follow.choice()))
                        .isPresent()) {
            host.get().dossier().forcedInOffice();
        }
        host.get().order(node, order);
    }

    @Override
    public void order(DutyOrder order) {
        host.get().order(node, order);
    }
}
