package io.omerta.sim.network.plan.run;

import io.omerta.protocol.envelope.Mail;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.ForwardedEffects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.peer.Frame;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.peer.ProtocolV2;
import io.omerta.protocol.peer.V2Frames;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.Struct;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.workload.NodeGossip;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Honest full nodes of protocol v2. */
final class FullNodeArena extends V2Arena {
    /** Keepers and audits carry statements too, so they are delayed with the gossip. */
    private static final List<String> DELAYED =
            List.of(ShippedTransactions.CLOSING.id(), ShippedTransactions.EVIDENCE.id());

    final FullNodes full;

    private final Map<Integer, Peer> peers = new TreeMap<>();

    FullNodeArena(Challenge challenge, Network network) {
        super(challenge, network.kernel());
        this.full = new FullNodes(
                this,
                network,
                this::honest,
                (node, locks) -> answers.asJuror(locks, money(node).books()));
    }

    @Override
    void start() {
        full.start();
    }

    private Machine honest(int node) {
        Peer peer = full.peer(node, members.setup(node), NodeGossip.STATEMENTS.limits(), relay.observer(node));
        peers.put(node, peer);
        return (nowNanos, input, effects) -> {
            Effects links = new Links(node, effects);
            peer.on(nowNanos, input, links);
            history.stepped(node);
            if (input instanceof Input.Start) {
                members.preload(money(node));
                members.neighbours(node)
                        .forEach(neighbour ->
                                peer.on(nowNanos, new PeerCommand.NeighbourJoined(neighbour).toInput(), links));
            }
        };
    }

    @Override
    MoneyNode money(int node) {
        return ProtocolV2.money(Objects.requireNonNull(peers.get(node))).orElseThrow();
    }

    @Override
    boolean hasGossip() {
        return true;
    }

    @Override
    void tell(int node, Struct statement) {
        full.send(nodes(), node, V2Frames.telling(1000 * clockSeconds(), List.of(statement)));
    }

    @Override
    void request(Rental rental, MoneyLock draft) {
        full.attacker.request(rental, draft);
    }

    @Override
    void propose(int witness, AttackLock lock) {
        full.attacker.propose(witness, lock);
    }

    @Override
    void rent(Rental rental) {
        full.attacker.rent(rental);
    }

    @Override
    void host(Hosting hosting) {
        full.attacker.host(hosting);
    }

    /** An honest node's links. While gossip is delayed they carry only greetings, and the {@link Relay} brings the statements. */
    private final class Links extends ForwardedEffects {
        private final int node;
        private final Effects wire;

        Links(int node, Effects wire) {
            super(wire);
            this.node = node;
            this.wire = wire;
        }

        @Override
        public void send(int to, byte[] payload) {
            send(to, new Parcel.Bytes(payload));
        }

        @Override
        public void send(int to, Parcel payload) {
            Mail mail = Frame.mail(payload);
            if (!isOnline(to) || (to == nodes() && mail == null)) {
                return;
            }
            boolean isDelayed = relay.lagSeconds() > 0 && to < nodes();
            if (isDelayed && mail != null && DELAYED.contains(mail.transaction())) {
                byte[] bytes = payload.bytes();
                after(relay.lagSeconds(), "delayed message", () -> full.send(node, to, bytes));
            } else {
                wire.send(
                        to,
                        isDelayed && V2Frames.isMoney(payload) ? V2Frames.greeting(1000 * clockSeconds()) : payload);
            }
        }
    }
}
