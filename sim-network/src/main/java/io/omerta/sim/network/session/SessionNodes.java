package io.omerta.sim.network.session;

import io.omerta.protocol.envelope.Envelope;
import io.omerta.protocol.envelope.Mail;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.MachineFactory;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.peer.Frame;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.sim.network.session.behaviour.Conduct;
import io.omerta.sim.network.session.behaviour.NodeParts;
import io.omerta.sim.network.workload.SessionProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Builds what runs on each node: the one place that knows what a node is made of. */
final class SessionNodes implements MachineFactory {
    private final SessionPopulation population;
    private final List<TransactionSpec> transactions;
    private final SessionWatch watch;

    private final WholePeers whole;

    SessionNodes(SessionPopulation population, SessionProtocol protocol, SessionWatch watch, WholePeers whole) {
        this.whole = whole;
        this.population = population;
        this.transactions = protocol.transactions();
        this.watch = watch;
    }

    @Override
    public Machine create(int self) {
        Conduct conduct = population.conduct(self);
        if (conduct != null) {
            return conduct.machine(new Parts(Self.of(self, population)));
        }
        Peer peer = whole.peer(
                Self.of(self, population),
                UnaryOperator.identity(),
                watch.of(self),
                statement -> {},
                whole.observer(self));
        whole.runs(self, peer);
        return new HonestNode(self, peer, peer.sessions(), watch, whole.readsOldBlocks());
    }

    /** Of honest peers; what others write into their journals is their own affair. */
    @Override
    public List<byte[]> compacted(int self, long nowNanos, List<byte[]> journal) {
        return population.conduct(self) == null
                ? whole.compacted(Self.of(self, population), nowNanos, journal)
                : journal;
    }

    private Machine machine(
            Self self, UnaryOperator<NativeLibrary> senses, SessionObserver observer, Consumer<Struct> heard) {
        V3Nodes disks = whole.disks();
        V3Attacker attacker = new V3Attacker(
                Objects.requireNonNull(population.conduct(self.node())),
                disks.offices().witnesses().contains(self.identity().peerId()),
                new Author(disks.reader(), self.identity().signer()),
                () -> watch.acts().deviated(self.node()));
        return attacker.commanding(whole.peer(self, senses, observer, heard, attacker));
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
        public List<Struct> heard() {
            return heard;
        }

        @Override
        public @Nullable Envelope envelope(byte[] payload) {
            return Frame.envelope(payload);
        }

        @Override
        public @Nullable Mail mail(Parcel payload) {
            return Frame.mail(payload);
        }

        @Override
        public byte[] payload(byte[] envelope) {
            return Frame.ofSession(envelope);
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
