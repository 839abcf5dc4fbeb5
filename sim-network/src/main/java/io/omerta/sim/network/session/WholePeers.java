package io.omerta.sim.network.session;

import io.omerta.protocol.envelope.Refusal;
import io.omerta.protocol.gossip.ConflictProof;
import io.omerta.protocol.gossip.GossipItem;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.peer.AddressBook;
import io.omerta.protocol.peer.NodeLimits;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.peer.PeerLimits;
import io.omerta.protocol.peer.PeerObserver;
import io.omerta.protocol.peer.PeerRefusal;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.session.SessionRefusal;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.sim.block.Steps;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.network.workload.NodeGossip;
import io.omerta.sim.network.workload.SessionProtocol;
import io.omerta.sim.network.workload.SessionsSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Makes peers that learn of each other as live ones do: by gossip with their neighbours, and from each other's chains. */
final class WholePeers {
    private static final PeerLimits LIMITS = PeerLimits.DEFAULT;

    /** Time between two messages of gossip to one neighbour. */
    static final long ROUND_MILLIS = LIMITS.keepaliveMillis();

    private final @Nullable Acquaintances money;
    private final @Nullable V3Nodes third;
    private final PeerLimits limits;
    private final SessionPopulation population;
    private final List<TransactionSpec> transactions;
    private final Overlay overlay;
    private final Addresses addresses = new Addresses();
    private final SortedMap<PeerId, Long> grantsMicros = new TreeMap<>();

    private final Set<PeerId> listed = new LinkedHashSet<>();
    private final RentalFailures failures;
    private final List<byte[]> met;
    private final boolean startsWithHeads;
    private final boolean readsOldBlocks;
    private final MachineReach reach;
    private final Map<List<TransactionSpec>, Programs> programs = new LinkedHashMap<>();

    /** Honest peers as they run now, by node. */
    private final Peer[] running;

    private ObjIntConsumer<Struct> statements = (statement, node) -> {};
    private ObjIntConsumer<Statement> taken = (statement, node) -> {};

    /**
     * @param overlay who gossips with whom
     * @param money of versions 2 and 3, or null if they take part in version 1 alone
     * @param third null unless they run version 3
     */
    WholePeers(
            SessionPopulation population,
            SessionsSpec spec,
            Overlay overlay,
            MachineReach reach,
            RentalFailures failures,
            @Nullable Acquaintances money,
            @Nullable V3Nodes third) {
        this.third = third;
        this.failures = failures;
        this.reach = reach;
        this.money = money;
        this.limits = limits(spec);
        this.startsWithHeads = spec.startsWithHeads();
        this.readsOldBlocks = spec.readsOldBlocks();
        this.population = population;
        this.transactions = spec.protocol().known();
        this.overlay = overlay;
        // Grants and chain heads of protocol v1 take memory in the square of the nodes.
        boolean runsVersion1 = money == null || money.followsVersion1();
        for (int node = 0; node < population.nodes(); node++) {
            PeerId peer = population.peer(node);
            if (population.members().isListed(node, population.conduct(node) != null)) {
                listed.add(peer);
            }
            if (runsVersion1) {
                grantsMicros.put(peer, population.incomeMicros(peer));
            }
        }
        this.met = runsVersion1 ? population.acquaintance() : List.of();
        this.running = new Peer[population.nodes()];
    }

    /** A network that switches from protocol v1 needs the chain heads of all members until it does. */
    private static PeerLimits limits(SessionsSpec spec) {
        NodeGossip gossip =
                spec.runsVersion(1) ? NodeGossip.LEGACY : spec.metered().gossip();
        PeerLimits limits = spec.version() == 3 ? NodeLimits.V3 : spec.isMetered() ? gossip.limits() : LIMITS;
        return limits.with(limits.sessions().withOpeningsGivingWay(spec.openingsGiveWay()));
    }

    boolean readsOldBlocks() {
        return readsOldBlocks;
    }

    /** Whether they have money of version 2. */
    boolean hasMoney() {
        return money != null;
    }

    /** Shows a listener every statement that enters the ledger of an honest node. */
    void onStatement(ObjIntConsumer<Struct> listener) {
        statements = listener;
    }

    /** The same in protocol v3. */
    void onTaken(ObjIntConsumer<Statement> listener) {
        taken = listener;
    }

    /** What the ledger of an honest node of protocol v3 reports to. */
    V3Observer observer(int node) {
        return new V3Observer() {
            @Override
            public void taken(Statement statement) {
                taken.accept(statement, node);
            }
        };
    }

    /** Null unless they run protocol v3. */
    @Nullable
    V3Nodes third() {
        return third;
    }

    void received(int node, Struct statement) {
        statements.accept(statement, node);
    }

    /** An honest node runs a peer from now on. */
    void runs(int node, Peer peer) {
        running[node] = peer;
    }

    /** In version 1 a consumer is asked once, by a message that has just come. */
    private ProviderMachines machines(int node) {
        return new ProviderMachines(
                population.machineOf(node),
                (session, provider) ->
                        money == null ? population.serves(provider) : reach.reaches(node, session, provider),
                population::machineRuns);
    }

    /** The money of an honest node; empty if it is not honest, or has none. */
    Optional<PeerLedger> money(int node) {
        return Optional.ofNullable(running[node]).flatMap(Peer::money);
    }

    /**
     * @param senses what its machines believe to see in place of what they see
     * @param accused is told of each peer against whom a proof was verified
     * @param heard is told of each statement of money that is new to its books
     */
    Peer peer(
            Self self,
            UnaryOperator<NativeLibrary> senses,
            SessionObserver sessions,
            BiConsumer<Integer, PeerId> accused,
            Consumer<Struct> heard,
            V3Observer ofLedger) {
        Peer.Setup setup =
                third == null ? setup(self) : withoutLedger(self).with(third.nextSetup(self.node(), ofLedger));
        Peer peer = new Peer(
                setup,
                new Watcher(self.node(), sessions, accused, heard, failures),
                senses,
                programs.computeIfAbsent(setup.transactions(), population::programs));
        if (third == null) {
            peer.money().ifPresent(node -> node.listMembers(listed));
        }
        return peer;
    }

    /** As a live node does when it starts. */
    List<byte[]> compacted(Self self, long nowNanos, List<byte[]> journal) {
        return Peer.compacted(setup(self), nowNanos, journal);
    }

    private Peer.Setup setup(Self self) {
        Peer.Setup setup = withoutLedger(self);
        return money == null ? setup : setup.with(third == null ? money.of(self.node()) : third.setup(self.node(), 0));
    }

    private Peer.Setup withoutLedger(Self self) {
        SessionProtocol own = population.faultyProtocol(self.node());
        return new Peer.Setup(
                self.identity(),
                self.chain(),
                own == null ? transactions : own.known(),
                addresses,
                grantsMicros,
                machines(self.node()),
                limits);
    }

    /** A machine that knows whom it has met before the run, and is told of its neighbours, whenever it begins. */
    Machine connected(int node, Machine machine) {
        if (third != null) {
            return machine; // is told of each connection when it is made
        }
        return (nowNanos, input, effects) -> {
            if (input instanceof Input.Start start) {
                List<byte[]> journal =
                        new ArrayList<>(startsWithHeads && met.isEmpty() ? headsOfNeighbours(node) : met);
                journal.addAll(start.journal());
                machine.on(nowNanos, new Input.Start(journal), effects);
                connect(node, machine, nowNanos, effects);
            } else {
                machine.on(nowNanos, input, effects);
            }
        };
    }

    private List<byte[]> headsOfNeighbours(int node) {
        Membership members = population.members();
        return population.acquaintance(IntStream.range(0, overlay.degree(node))
                .map(i -> overlay.neighbour(node, i))
                .filter(other -> members.isEstablished(node) && members.isEstablished(other)));
    }

    private void connect(int node, Machine machine, long nowNanos, Effects effects) {
        for (int i = 0; i < overlay.degree(node); i++) {
            PeerId neighbour = population.peer(overlay.neighbour(node, i));
            machine.on(nowNanos, new PeerCommand.NeighbourJoined(neighbour).toInput(), effects);
        }
    }

    private final class Addresses implements AddressBook {
        @Override
        public OptionalInt address(PeerId peer) {
            return population.address(peer);
        }

        @Override
        public Optional<PeerId> peer(int address) {
            return Optional.of(population.peer(address));
        }
    }

    private record Watcher(
            int node,
            SessionObserver sessions,
            BiConsumer<Integer, PeerId> accused,
            Consumer<Struct> heard,
            RentalFailures failures)
            implements PeerObserver {
        @Override
        public void stepped(SessionKey session, MachineInput input, Outcome outcome) {
            sessions.stepped(session, input, outcome);
        }

        @Override
        public Steps stepsOf(SessionKey session) {
            return sessions.stepsOf(session);
        }

        @Override
        public void refused(SessionRefusal reason, SessionKey session) {
            sessions.refused(reason, session);
        }

        @Override
        public void refused(SessionRefusal reason, String detail) {
            sessions.refused(reason, detail);
        }

        @Override
        public void displaced(SessionKey session) {
            sessions.displaced(session);
        }

        @Override
        public void refused(Refusal reason, String message) {
            sessions.refused(reason, message);
        }

        @Override
        public void learnt(GossipItem item) {}

        @Override
        public void proved(ConflictProof proof) {
            accused.accept(node, proof.principal());
        }

        @Override
        public void refused(PeerRefusal reason, String detail) {}

        @Override
        public MoneyObserver ofMoney() {
            return new MoneyObserver() {
                @Override
                public void heard(Struct statement) {
                    heard.accept(statement);
                }

                @Override
                public void declined(PeerId consumer, Decline reason) {
                    failures.declined(node, consumer, reason);
                }

                @Override
                public void lied(PeerId liar) {
                    accused.accept(node, liar);
                }
            };
        }
    }
}
