package io.omerta.sim.network.plan.run;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.host.HostLimits;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.peer.AddressBook;
import io.omerta.protocol.peer.Frame;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.PeerObserver;
import io.omerta.protocol.peer.PeerRefusal;
import io.omerta.protocol.peer.v3.LedgerSetup;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionLimits;
import io.omerta.protocol.session.SessionRefusal;
import io.omerta.protocol.transaction.ComputeNatives;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.host.HostListener;
import io.omerta.sim.network.host.SimHost;
import io.omerta.sim.network.host.SimHostOptions;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.session.SessionListener;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Honest full nodes on the simulated network. The node after the last honest one sends the attacker's messages. */
final class FullNodes {
    private static final String SEND = "send";

    final Arena arena;
    final List<TransactionSpec> transactions;
    final AttackerSessions attacker;
    final Hires hires;

    private final Members members;
    private final Network network;
    private final IntFunction<Machine> honest;
    private final SimHost host;
    private final Programs programs;
    private final Map<Integer, Queue<Machine>> errands = new TreeMap<>();
    private @Nullable SessionListener listener;

    /** @param honest builds an honest node at each of its starts, around a {@link #peer} */
    FullNodes(Arena arena, Network network, IntFunction<Machine> honest) {
        Challenge challenge = arena.challenge;
        this.arena = arena;
        this.members = arena.members;
        this.network = network;
        this.honest = honest;
        this.transactions = challenge.protocol().with(challenge.planted());
        this.programs = Programs.of(transactions, members.identity(members.peer(0)));
        this.attacker = new AttackerSessions(this);
        this.hires = new Hires(this);
        this.host = new SimHost(
                network,
                "protocol",
                this::machine,
                new SimHostOptions(
                        HostLimits.DEFAULT, 0, 0, TimeUnit.SECONDS.toNanos(Members.EPOCH_SECONDS), true, false, false),
                HostListener.NONE);
    }

    void listen(SessionListener steps) {
        listener = steps;
    }

    /** Starts the nodes, and suspends them in their offline periods. */
    void start() {
        host.start();
        for (Challenge.Offline period : arena.challenge.world().offline()) {
            arena.after(period.fromSeconds(), "suspend", () -> network.control().pause(period.node()));
            if (!period.isDeparture()) {
                arena.after(
                        period.untilSeconds(), "resume", () -> network.control().resume(period.node()));
            }
        }
    }

    /** A peer for an honest node, which has taken no input. */
    Peer peer(int node, LedgerSetup ledger, SessionLimits limits, MoneyObserver observer) {
        NodeIdentity identity = members.identity(members.peer(node));
        Surroundings around = new Surroundings(node, observer);
        Peer.Setup setup = new Peer.Setup(
                identity,
                Chain.begin(1000 * Members.EPOCH_SECONDS, identity.signer(), members.hasher),
                transactions,
                around,
                around,
                ledger,
                limits);
        return new Peer(setup, around, UnaryOperator.identity(), programs);
    }

    /** The network node of a peer. */
    int address(PeerId peer) {
        int node = members.node(peer);
        return node < 0 ? arena.nodes() : node;
    }

    private Machine machine(int node) {
        errands.computeIfAbsent(node, first -> new ArrayDeque<>()).clear();
        Machine machine = node < arena.nodes()
                ? honest.apply(node)
                : (nowNanos, input, effects) -> {
                    if (input instanceof Input.MessageReceived message && Frame.mail(message.parcel()) != null) {
                        attacker.receive(Objects.requireNonNull(Frame.envelope(message.payload())));
                    }
                };
        return (nowNanos, input, effects) -> {
            if (input instanceof Input.Command command && command.name().equals(SEND)) {
                Machine errand = Objects.requireNonNull(errands.get(node)).poll();
                if (errand != null) { // a crash drops them
                    errand.on(nowNanos, input, effects);
                }
            } else {
                machine.on(nowNanos, input, effects);
            }
        };
    }

    /** Sends a message from a node, between two of its inputs. */
    void send(int from, int to, byte[] payload) {
        if (arena.isOnline(to)) {
            at(from, (nowNanos, input, effects) -> effects.send(to, payload));
        }
    }

    /** Runs something at a node, between two of its inputs. */
    void at(int node, Machine errand) {
        errands.computeIfAbsent(node, first -> new ArrayDeque<>()).add(errand);
        host.command(node, SEND, new byte[0], arena.kernel.now());
    }

    /** Gives an honest node a command of its owner or its host. */
    void command(int node, Input.Command command) {
        host.command(node, command.name(), command.argument(), arena.kernel.now());
    }

    /** What a node has written since it last lost its disk. */
    List<byte[]> journal(int node) {
        return host.journal(node);
    }

    /** Acts as the owner of an honest node. */
    void trigger(int node, SessionKey key, String trigger, Value... arguments) {
        trigger(node, new SessionCommand.Trigger(key, trigger, List.of(arguments)));
    }

    void trigger(int node, SessionCommand.Trigger trigger) {
        command(node, trigger.toInput());
    }

    /** The addresses, the VMs and the observer of one honest node. */
    private final class Surroundings implements AddressBook, ComputePort, PeerObserver {
        private final int node;
        private final MoneyObserver money;

        Surroundings(int node, MoneyObserver money) {
            this.money = money;
            this.node = node;
        }

        @Override
        public OptionalInt address(PeerId peer) {
            return OptionalInt.of(FullNodes.this.address(peer));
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
            return hires.contains(session) || attacker.isReachable(session);
        }

        @Override
        public OptionalLong hourlyMicros(Hash session, PeerId consumer) {
            return OptionalLong.of(arena.challenge.world().rateMicros());
        }

        @Override
        public void stepped(SessionKey session, MachineInput input, Outcome outcome) {
            attacker.observe(session, outcome.next());
            hires.observe(node, session, outcome.next());
            if (listener != null) {
                listener.stepped(arena.kernel.now(), node, session, input, outcome);
            }
        }

        @Override
        public MoneyObserver ofMoney() {
            return money;
        }

        @Override
        public void refused(SessionRefusal reason, String detail) {}

        @Override
        public void refused(PeerRefusal reason, String detail) {}
    }
}
