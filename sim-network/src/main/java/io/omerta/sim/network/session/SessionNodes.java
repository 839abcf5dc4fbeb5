package io.omerta.sim.network.session;

import io.omerta.protocol.envelope.Envelope;
import io.omerta.protocol.envelope.Mail;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.MachineFactory;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.peer.Frame;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionHost;
import io.omerta.protocol.session.SessionLimits;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.sim.network.session.behaviour.Conduct;
import io.omerta.sim.network.session.behaviour.NodeParts;
import io.omerta.sim.network.workload.SessionProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Builds what runs on each node: the one place that knows what a node is made of. */
final class SessionNodes implements MachineFactory {
    private final SessionPopulation population;
    private final List<TransactionSpec> transactions;
    private final int version;
    private final SessionWatch watch;
    private final V1SessionHosts sessionsOnly;
    private final CurrentKnowledge chains;

    /** Null if nodes are told of each other by the scenario. */
    private final @Nullable WholePeers whole;

    /**
     * @param whole makes whole peers, or null if nodes have nothing but their sessions
     * @param current what all nodes know of each other, or null if that is what the scenario tells them
     */
    SessionNodes(
            SessionPopulation population,
            SessionProtocol protocol,
            SessionLimits limits,
            SessionWatch watch,
            @Nullable WholePeers whole,
            @Nullable CurrentKnowledge current,
            SessionEconomy economy) {
        this.whole = whole;
        this.population = population;
        this.transactions = protocol.transactions();
        this.version = protocol.version();
        this.watch = watch;
        this.chains = current == null ? new CurrentKnowledge(population) : current;
        this.sessionsOnly = new V1SessionHosts(population, protocol, limits, chains, current, economy);
    }

    @Override
    public Machine create(int self) {
        Conduct conduct = population.conduct(self);
        if (conduct != null) {
            Parts parts = new Parts(Self.of(self, population));
            return whole == null ? conduct.machine(parts) : whole.connected(self, conduct.machine(parts));
        }
        if (whole == null) {
            SessionHost sessions =
                    sessionsOnly.host(Self.of(self, population), UnaryOperator.identity(), watch.of(self));
            return new HonestNode(self, sessions, sessions, watch, true);
        }
        WholePeers peers = whole;
        Peer peer = whole.peer(
                Self.of(self, population),
                UnaryOperator.identity(),
                watch.of(self),
                watch::accused,
                statement -> peers.received(self, statement),
                whole.observer(self));
        whole.runs(self, peer);
        chains.runs(Self.of(self, population), peer.sessions());
        return whole.connected(self, new HonestNode(self, peer, peer.sessions(), watch, whole.readsOldBlocks()));
    }

    /** Of honest peers with a ledger; what others write into their journals is their own affair. */
    @Override
    public List<byte[]> compacted(int self, long nowNanos, List<byte[]> journal) {
        return whole != null && whole.hasMoney() && population.conduct(self) == null
                ? whole.compacted(Self.of(self, population), nowNanos, journal)
                : journal;
    }

    @Override
    public boolean startsIdle(int self) {
        return whole == null;
    }

    private Machine machine(
            Self self, UnaryOperator<NativeLibrary> senses, SessionObserver observer, Consumer<Struct> heard) {
        if (whole == null) {
            return sessionsOnly.host(self, senses, observer);
        }
        V3Attacker attacker = attacker(self, whole.third());
        Peer peer = whole.peer(
                self, senses, observer, (by, culprit) -> {}, heard, attacker == null ? V3Observer.NONE : attacker);
        chains.runs(self, peer.sessions());
        return attacker == null ? peer : attacker.commanding(peer);
    }

    private @Nullable V3Attacker attacker(Self self, @Nullable V3Nodes third) {
        Conduct conduct = population.conduct(self.node());
        return third == null || conduct == null
                ? null
                : new V3Attacker(
                        conduct,
                        third.offices().witnesses().contains(self.identity().peerId()),
                        new Author(third.reader(), self.identity().signer()),
                        () -> watch.acts().deviated(self.node()));
    }

    private final class Parts implements NodeParts {
        private final Self self;
        private final List<Struct> heard = new ArrayList<>();

        Parts(Self self) {
            this.self = self;
        }

        @Override
        public NodeIdentity identity() {
            return self.identity();
        }

        @Override
        public List<TransactionSpec> transactions() {
            return transactions;
        }

        @Override
        public Machine observed(UnaryOperator<NativeLibrary> senses) {
            return machine(self, senses, watch.of(self.node()), heard::add);
        }

        @Override
        public Machine unobserved(UnaryOperator<NativeLibrary> senses) {
            return machine(self, senses, SessionObserver.none(), statement -> {});
        }

        @Override
        public int address(PeerId peer) {
            return population.address(peer).orElse(-1);
        }

        @Override
        public @Nullable List<Struct> heard() {
            return whole != null && whole.hasMoney() ? heard : null;
        }

        @Override
        public @Nullable Envelope envelope(byte[] payload) {
            return whole == null ? Envelope.parse(payload) : Frame.envelope(payload);
        }

        @Override
        public @Nullable Mail mail(Parcel payload) {
            return whole == null ? Mail.in(payload) : Frame.mail(payload);
        }

        @Override
        public byte[] payload(byte[] envelope) {
            return whole == null ? envelope : Frame.ofSession(envelope);
        }

        @Override
        public int version() {
            return version;
        }

        @Override
        public void deviated() {
            watch.acts().deviated(self.node());
        }

        @Override
        public NodeParts renamed(int number) {
            return new Parts(population.alias(self.node(), number));
        }
    }
}
