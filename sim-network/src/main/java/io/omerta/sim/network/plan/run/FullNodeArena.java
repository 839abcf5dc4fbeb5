package io.omerta.sim.network.plan.run;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.envelope.Mail;
import io.omerta.protocol.gossip.ConflictProof;
import io.omerta.protocol.gossip.GossipItem;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.ForwardedEffects;
import io.omerta.protocol.host.HostLimits;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.peer.AddressBook;
import io.omerta.protocol.peer.Frame;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.peer.PeerObserver;
import io.omerta.protocol.peer.PeerRefusal;
import io.omerta.protocol.peer.ProtocolV2;
import io.omerta.protocol.peer.V2Frames;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionRefusal;
import io.omerta.protocol.transaction.ComputeNatives;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.host.HostListener;
import io.omerta.sim.network.host.SimHost;
import io.omerta.sim.network.host.SimHostOptions;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.session.SessionListener;
import io.omerta.sim.network.workload.NodeGossip;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Honest full nodes on the simulated network. The node after the last honest one sends the attacker's messages. */
final class FullNodeArena extends Arena {
    private static final String SEND = "send";

    /** Keepers and audits carry statements too, so they are delayed with the gossip. */
    private static final List<String> DELAYED =
            List.of(ShippedTransactions.CLOSING.id(), ShippedTransactions.EVIDENCE.id());

    final List<TransactionSpec> transactions;

    private final Network network;
    private final SimHost host;
    private final Programs programs;
    private final AttackerSessions attacker;
    private final Map<Integer, Peer> peers = new TreeMap<>();
    private final Map<Integer, List<Consumer<Effects>>> outboxes = new TreeMap<>();
    private @Nullable SessionListener listener;

    FullNodeArena(Challenge challenge, Network network) {
        super(challenge, network.kernel());
        this.network = network;
        this.transactions = challenge.protocol().with(2, challenge.planted());
        this.programs = Programs.of(transactions, members.identity(members.peer(0)));
        this.attacker = new AttackerSessions(this);
        this.host = new SimHost(
                network,
                "protocol",
                this::machine,
                new SimHostOptions(
                        HostLimits.DEFAULT, 0, 0, TimeUnit.SECONDS.toNanos(Members.EPOCH_SECONDS), false, false, false),
                HostListener.NONE);
    }

    void listen(SessionListener steps) {
        listener = steps;
    }

    @Override
    void start() {
        host.start();
        for (Challenge.Offline period : challenge.world().offline()) {
            after(period.fromSeconds(), "suspend", () -> network.control().pause(period.node()));
            if (!period.isDeparture()) {
                after(period.untilSeconds(), "resume", () -> network.control().resume(period.node()));
            }
        }
    }

    /** The network node of a peer. */
    int address(PeerId peer) {
        int node = members.node(peer);
        return node < 0 ? nodes() : node;
    }

    private Machine machine(int node) {
        Machine machine = node < nodes()
                ? honest(node)
                : (nowNanos, input, effects) -> {
                    if (input instanceof Input.MessageReceived message && Frame.mail(message.parcel()) != null) {
                        attacker.receive(Objects.requireNonNull(Frame.envelope(message.payload())));
                    }
                };
        return (nowNanos, input, effects) -> {
            if (input instanceof Input.Command command && command.name().equals(SEND)) {
                Objects.requireNonNull(outboxes.get(node)).remove(0).accept(effects);
            } else {
                machine.on(nowNanos, input, effects);
            }
        };
    }

    private Machine honest(int node) {
        NodeIdentity identity = members.identity(members.peer(node));
        Surroundings around = new Surroundings(node);
        Peer.Setup setup = new Peer.Setup(
                        identity,
                        Chain.begin(1000 * Members.EPOCH_SECONDS, identity.signer(), members.hasher),
                        transactions,
                        around,
                        new TreeMap<>(),
                        around,
                        NodeGossip.STATEMENTS.limits())
                .with(members.setup(node));
        Peer peer = new Peer(setup, around, UnaryOperator.identity(), programs);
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

    /** Sends a message from a node, between two of its inputs. */
    void send(int from, int to, byte[] payload) {
        if (isOnline(to)) {
            outboxes.computeIfAbsent(from, first -> new ArrayList<>()).add(effects -> effects.send(to, payload));
            host.command(from, SEND, new byte[0], kernel.now());
        }
    }

    /** Acts as the owner of an honest node. */
    void trigger(int node, SessionKey key, String trigger, Value... arguments) {
        trigger(node, new SessionCommand.Trigger(key, trigger, List.of(arguments)));
    }

    void trigger(int node, SessionCommand.Trigger trigger) {
        Input.Command command = trigger.toInput();
        host.command(node, command.name(), command.argument(), kernel.now());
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
        send(nodes(), node, V2Frames.telling(1000 * clockSeconds(), List.of(statement)));
    }

    @Override
    void request(Rental rental, MoneyLock draft) {
        attacker.request(rental, draft);
    }

    @Override
    void propose(int witness, AttackLock lock) {
        attacker.propose(witness, lock);
    }

    @Override
    void rent(Rental rental) {
        attacker.rent(rental);
    }

    @Override
    void host(Hosting hosting) {
        attacker.host(hosting);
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
                after(relay.lagSeconds(), "delayed message", () -> FullNodeArena.this.send(node, to, bytes));
            } else {
                wire.send(
                        to,
                        isDelayed && V2Frames.isMoney(payload) ? V2Frames.greeting(1000 * clockSeconds()) : payload);
            }
        }
    }

    /** The addresses, the VMs and the observer of one honest node. */
    private final class Surroundings implements AddressBook, ComputePort, PeerObserver {
        private final int node;

        Surroundings(int node) {
            this.node = node;
        }

        @Override
        public OptionalInt address(PeerId peer) {
            return OptionalInt.of(FullNodeArena.this.address(peer));
        }

        @Override
        public Optional<PeerId> peer(int address) {
            return Optional.of(members.peer(address));
        }

        @Override
        public Optional<Signature> answer(Hash session, ByteString nonce) {
            return Optional.of(members.identity(members.peer(node))
                    .signer()
                    .sign(ComputeNatives.statement(session, nonce, members.hasher)));
        }

        @Override
        public boolean isConnected(Hash session, PeerId provider) {
            return attacker.isReachable(session);
        }

        @Override
        public OptionalLong hourlyMicros(Hash session, PeerId consumer) {
            return OptionalLong.of(challenge.world().rateMicros());
        }

        @Override
        public boolean confirmsMisuse(Hash session, String classification, Hash evidence) {
            return false;
        }

        @Override
        public void stepped(SessionKey session, MachineInput input, Outcome outcome) {
            attacker.observe(session, outcome.next());
            if (listener != null) {
                listener.stepped(kernel.now(), node, session, input, outcome);
            }
        }

        @Override
        public MoneyObserver ofMoney() {
            return relay.observer(node);
        }

        @Override
        public void refused(SessionRefusal reason, String detail) {}

        @Override
        public void refused(PeerRefusal reason, String detail) {}

        @Override
        public void learnt(GossipItem item) {}

        @Override
        public void proved(ConflictProof proof) {}
    }
}
