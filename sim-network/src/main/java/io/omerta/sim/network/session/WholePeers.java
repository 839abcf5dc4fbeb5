package io.omerta.sim.network.session;

import io.omerta.protocol.envelope.Refusal;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.peer.AddressBook;
import io.omerta.protocol.peer.JournalThinning;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.PeerObserver;
import io.omerta.protocol.peer.PeerRefusal;
import io.omerta.protocol.peer.v3.LedgerSetup;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionLimits;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.session.SessionRefusal;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.sim.block.Steps;
import io.omerta.sim.network.workload.SessionProtocol;
import io.omerta.sim.network.workload.SessionsSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.UnaryOperator;

/** Makes the peers of simulated nodes, set up as live ones are. */
final class WholePeers {
    private final V3Nodes disks;
    private final SessionLimits limits;
    private final SessionPopulation population;
    private final List<TransactionSpec> transactions;
    private final Addresses addresses = new Addresses();
    private final RentalFailures failures;
    private final boolean readsOldBlocks;
    private final MachineReach reach;
    private final Map<List<TransactionSpec>, Programs> programs = new LinkedHashMap<>();

    /** Honest peers as they run now, by node. */
    private final Peer[] running;

    private ObjIntConsumer<Statement> taken = (statement, node) -> {};

    WholePeers(
            SessionPopulation population,
            SessionsSpec spec,
            MachineReach reach,
            RentalFailures failures,
            V3Nodes disks) {
        this.disks = disks;
        this.failures = failures;
        this.reach = reach;
        this.limits = SessionLimits.OF_NODE.withOpeningsGivingWay(spec.openingsGiveWay());
        this.readsOldBlocks = spec.readsOldBlocks();
        this.population = population;
        this.transactions = spec.protocol().known();
        this.running = new Peer[population.nodes()];
    }

    V3Nodes disks() {
        return disks;
    }

    boolean readsOldBlocks() {
        return readsOldBlocks;
    }

    /** Shows a listener every statement that enters the ledger of an honest node. */
    void onTaken(ObjIntConsumer<Statement> listener) {
        taken = listener;
    }

    /** What the ledger of an honest node reports to. */
    V3Observer observer(int node) {
        return new V3Observer() {
            @Override
            public void taken(Statement statement) {
                taken.accept(statement, node);
            }
        };
    }

    /** An honest node runs a peer from now on. */
    void runs(int node, Peer peer) {
        running[node] = peer;
    }

    private ProviderMachines machines(int node) {
        return new ProviderMachines(
                population.machineOf(node),
                (session, provider) -> reach.reaches(node, session, provider),
                population::machineRuns);
    }

    /** The money of an honest node; empty if it is not honest. */
    Optional<PeerLedger> money(int node) {
        return Optional.ofNullable(running[node]).map(Peer::ledger);
    }

    /**
     * @param senses what its machines believe to see in place of what they see
     * @param heard is told of each statement of money that is new to its books
     */
    Peer peer(
            Self self,
            UnaryOperator<NativeLibrary> senses,
            SessionObserver sessions,
            Consumer<Struct> heard,
            V3Observer ofLedger) {
        Peer.Setup setup = setup(self, disks.nextSetup(self.node(), ofLedger));
        return new Peer(
                setup,
                new Watcher(self.node(), sessions, heard, failures),
                senses,
                programs.computeIfAbsent(setup.transactions(), population::programs));
    }

    /** As a live node does when it starts. */
    List<byte[]> compacted(Self self, long nowNanos, List<byte[]> journal) {
        return new JournalThinning(setup(self, disks.setup(self.node(), 0))).thinned(journal, bytes -> true);
    }

    private Peer.Setup setup(Self self, LedgerSetup ledger) {
        SessionProtocol own = population.faultyProtocol(self.node());
        return new Peer.Setup(
                self.identity(),
                self.chain(),
                own == null ? transactions : own.known(),
                addresses,
                machines(self.node()),
                ledger,
                limits);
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

    private record Watcher(int node, SessionObserver sessions, Consumer<Struct> heard, RentalFailures failures)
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
            };
        }
    }
}
