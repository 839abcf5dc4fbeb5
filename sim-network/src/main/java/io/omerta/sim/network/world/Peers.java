package io.omerta.sim.network.world;

import static java.util.Objects.requireNonNullElse;

import io.omerta.protocol.envelope.Envelope;
import io.omerta.protocol.envelope.Mail;
import io.omerta.protocol.envelope.Refusal;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.peer.Frame;
import io.omerta.protocol.peer.JournalThinning;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.PeerObserver;
import io.omerta.protocol.peer.PeerRefusal;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.peer.v3.LedgerSetup;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.session.SessionRefusal;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.sim.block.Steps;
import io.omerta.sim.network.session.behaviour.Conduct;
import io.omerta.sim.network.session.behaviour.NodeParts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Makes the peers of simulated nodes on their disks, set up as live ones are. */
final class Peers {
    private final World.Rules rules;
    private final Participants participants;
    private final Disks disks;
    private final WorldListener listener;
    private final Map<List<TransactionSpec>, Programs> programs = new LinkedHashMap<>();

    private final Map<Integer, FaultyDuties.Standing> standings = new LinkedHashMap<>();

    /**
     * @param peer the one that the node's owner sees
     * @param duties of that peer; null if it is honest and not steered
     */
    record Started(
            Machine machine, @Nullable Peer peer, @Nullable FaultyDuties duties) {}

    Peers(World world, Disks disks, WorldListener listener) {
        this.rules = world.rules();
        this.participants = world.participants();
        this.disks = disks;
        this.listener = listener;
    }

    /** @param observer sees the ledger of the peer that the node's owner sees */
    Started start(int node, V3Observer observer) {
        Self self = participants.self(node);
        Conduct conduct = participants.conduct(node);
        if (conduct == null) {
            FaultyDuties duties = participants.isSteered(node) ? duties(self, observer) : null;
            Peer peer = honest(self, disks.store(node), duties == null ? observer : duties);
            return new Started(duties == null ? peer : duties.commanding(peer), peer, duties);
        }
        FaultyNode faulty = new FaultyNode(self, observer);
        Machine machine = conduct.machine(faulty.new Parts(self));
        return new Started(machine, faulty.first, faulty.firstDuties);
    }

    Peer honest(Self self, HeapStore store, V3Observer observer) {
        return peer(
                setup(self, store, observer),
                new Watcher(self.node(), listener.sessionsOf(self.node()), statement -> {}),
                participants.senses(self.node()));
    }

    FaultyDuties.Standing standing(int node) {
        Conduct conduct = participants.conduct(node);
        return participants.isSteered(node)
                ? standings.computeIfAbsent(node, first -> new FaultyDuties.Standing(conduct))
                : new FaultyDuties.Standing(conduct);
    }

    private FaultyDuties duties(Self self, V3Observer next) {
        return new FaultyDuties(
                standing(self.node()), rules.reader(), self.identity(), next, () -> listener.deviated(self.node()));
    }

    /** As a live node does when it starts. What others write into their journals is their own affair. */
    List<byte[]> compacted(int node, List<byte[]> journal) {
        return participants.conduct(node) != null
                ? journal
                : new JournalThinning(setup(participants.self(node), disks.store(node), V3Observer.NONE))
                        .thinned(journal, bytes -> true);
    }

    private Peer peer(Peer.Setup setup, Watcher watcher, UnaryOperator<NativeLibrary> senses) {
        return new Peer(setup, watcher, senses, programs.computeIfAbsent(setup.transactions(), rules.programs()));
    }

    private Peer.Setup setup(Self self, HeapStore store, V3Observer observer) {
        LedgerCommand.Reprice price = participants
                .price(self.node())
                .orElseGet(() -> new LedgerCommand.Reprice(rules.rateMicros(), rules.memberMicros()));
        return new Peer.Setup(
                self.identity(),
                self.chain(),
                participants.ownTransactions(self.node()).orElse(rules.transactions()),
                participants,
                participants.machines(self.node()),
                LedgerSetup.of(rules.reader(), store, rules.founder(), price.rateMicros())
                        .withIntroduced(participants.introducedMicros(self.node()))
                        .withMemberTrustMicros(price.memberMicros())
                        .withObserver(observer),
                rules.limits());
    }

    /** A faulty node from one start to the next. A new peer under its own name begins with what the node knew at that start. */
    private final class FaultyNode {
        private final Self own;
        private final V3Observer observer;
        private final HeapStore atStart;
        private @Nullable Peer first;
        private @Nullable FaultyDuties firstDuties;
        private int peers;

        FaultyNode(Self own, V3Observer observer) {
            this.own = own;
            this.observer = observer;
            this.atStart = disks.store(own.node()).copy();
        }

        private Machine machine(Self self, Watcher watcher, UnaryOperator<NativeLibrary> senses) {
            HeapStore store =
                    disks.store(own.node(), peers++, self.equals(own) ? atStart::copy : participants::newStore);
            FaultyDuties duties = duties(self, first == null ? observer : V3Observer.NONE);
            Peer peer = peer(setup(self, store, duties), watcher, senses);
            first = requireNonNullElse(first, peer);
            firstDuties = requireNonNullElse(firstDuties, duties);
            return duties.commanding(peer);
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
                return rules.transactions();
            }

            @Override
            public Machine observed(UnaryOperator<NativeLibrary> senses) {
                return machine(self, new Watcher(self.node(), listener.sessionsOf(self.node()), heard::add), senses);
            }

            @Override
            public Machine unobserved(UnaryOperator<NativeLibrary> senses) {
                return machine(self, new Watcher(self.node(), SessionObserver.none(), statement -> {}), senses);
            }

            @Override
            public int address(PeerId peer) {
                return participants.addressOr(peer, -1);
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
                listener.deviated(self.node());
            }

            @Override
            public NodeParts renamed(int number) {
                return new Parts(participants.alias(self.node(), number));
            }
        }
    }

    private final class Watcher implements PeerObserver, MoneyObserver {
        private final int node;
        private final SessionObserver sessions;
        private final Consumer<Struct> heard;

        Watcher(int node, SessionObserver sessions, Consumer<Struct> heard) {
            this.node = node;
            this.sessions = sessions;
            this.heard = heard;
        }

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
        public void refused(PeerRefusal reason, String detail) {
            if (reason == PeerRefusal.MEMBER_LIST) {
                listener.refusedInOffice(node, detail);
            }
        }

        @Override
        public MoneyObserver ofMoney() {
            return this;
        }

        @Override
        public void heard(Struct statement) {
            heard.accept(statement);
        }

        @Override
        public void declined(PeerId consumer, Decline reason) {
            listener.declined(node, consumer, reason);
        }
    }
}
