package io.omerta.node.peer;

import io.omerta.node.database.JointJournal;
import io.omerta.node.host.HostClock;
import io.omerta.node.host.HostListener;
import io.omerta.node.host.LiveHost;
import io.omerta.node.link.Link;
import io.omerta.node.link.LinkListener;
import io.omerta.node.recording.RecordedPorts;
import io.omerta.node.recording.Recorder;
import io.omerta.node.recording.Replay;
import io.omerta.node.store.ChainArchive;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.Journal;
import io.omerta.protocol.host.HostLimits;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.NoEffects;
import io.omerta.protocol.peer.AddressBook;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.peer.PeerObserver;
import io.omerta.protocol.peer.RestoredJournal;
import io.omerta.protocol.peer.v3.LedgerSetup;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionLimits;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.v3.node.TrustLimits;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.PeerId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One life of a peer on a host and a link.
 */
public final class LivePeer implements AutoCloseable {
    /**
     * What a peer is, apart from what it rests on.
     *
     * @param chain with which it began; the rest of its chain is in its journal
     * @param believedMicros whom it trusts when it first has a ledger, and for how much
     * @param rateMicros what an hour of its machines costs
     * @param ownRules of which only the local ones count
     * @param memberMicros for how much it trusts a listed member
     */
    public record Self(
            NodeIdentity identity,
            Chain chain,
            NetworkTerms terms,
            SessionLimits limits,
            SortedMap<PeerId, Long> believedMicros,
            long rateMicros,
            RuleSet ownRules,
            long memberMicros) {
        /** With the default choices. */
        public Self(
                NodeIdentity identity,
                Chain chain,
                NetworkTerms terms,
                SessionLimits limits,
                SortedMap<PeerId, Long> believedMicros,
                long rateMicros) {
            this(
                    identity,
                    chain,
                    terms,
                    limits,
                    believedMicros,
                    rateMicros,
                    RuleSet.STANDARD,
                    TrustLimits.ofAdmission(RuleSet.STANDARD, rateMicros));
        }

        public Self {
            believedMicros = Collections.unmodifiableSortedMap(new TreeMap<>(believedMicros));
        }

        /** The same peer without a past, to take again what was recorded. */
        public Replay.Subject replayed(RecordedPorts ports) {
            return replayed(ports, PeerObserver.none());
        }

        /** The same with somebody who watches. */
        public Replay.Subject replayed(RecordedPorts ports, PeerObserver observer) {
            return replayed(ports, observer, new HeapStore());
        }

        /** The same with the ledger as it was when the recording began. */
        public Replay.Subject replayed(RecordedPorts ports, PeerObserver observer, Store store) {
            Peer peer = new Peer(
                    setup(ports, new PeerNumbers(identity.peerId(), 1), NoMachines.INSTANCE, store, V3Observer.NONE),
                    observer);
            return new Replay.Subject(peer, peer::fingerprint);
        }

        /** The peer as a journal has left it, to be looked at. */
        public Peer past(List<byte[]> journal) {
            Peer past = new Peer(apart(), PeerObserver.none());
            past.on(0, new Input.Start(journal), new NoEffects());
            return past;
        }

        /**
         * A journal that leads to the same chain, and to no session: what is left of a peer that may have forgotten something.
         */
        public List<byte[]> restored(List<byte[]> journal) {
            return RestoredJournal.of(apart(), journal);
        }

        /** For work on a journal: without a recording, neighbours or machines. */
        public Peer.Setup apart() {
            return setup(
                    RecordedPorts.unrecorded(), new PeerNumbers(identity.peerId(), NUMBERS_MAX), NoMachines.INSTANCE);
        }

        public LedgerSetup ledgerOn(Store store) {
            Reader reader = new Reader(terms.networkWith(ownRules), identity.hasher(), identity.verifier());
            return LedgerSetup.of(reader, store, terms.founder(), rateMicros)
                    .withIntroduced(believedMicros)
                    .withMemberTrustMicros(memberMicros);
        }

        /** The ledger is not in the journal, so this peer's is empty. */
        Peer.Setup setup(RecordedPorts ports, AddressBook numbers, ComputePort compute) {
            return setup(ports, numbers, compute, new HeapStore(), V3Observer.NONE);
        }

        Peer.Setup setup(
                RecordedPorts ports, AddressBook numbers, ComputePort compute, Store store, V3Observer observer) {
            return new Peer.Setup(
                    identity,
                    chain,
                    terms.transactions(),
                    ports.addresses(numbers),
                    ports.compute(compute),
                    ledgerOn(store).withObserver(observer),
                    limits);
        }
    }

    /**
     * What a peer rests on.
     *
     * @param recorder takes all inputs, or null
     * @param store holds the ledger
     */
    public record Ports(
            Journal journal,
            @Nullable Recorder recorder,
            ComputePort compute,
            HostClock clock,
            HostListener listener,
            Store store) {
        /** With the store in the heap. */
        public Ports(
                Journal journal,
                @Nullable Recorder recorder,
                ComputePort compute,
                HostClock clock,
                HostListener listener) {
            this(journal, recorder, compute, clock, listener, new HeapStore());
        }

        public Ports with(Journal otherJournal, Store otherStore) {
            return new Ports(otherJournal, recorder, compute, clock, listener, otherStore);
        }
    }

    /** Peers whose numbers are remembered. */
    private static final int NUMBERS_MAX = 1 << 16;

    /** Messages that may wait, of so many bytes together. */
    private static final int INPUTS_MAX = 4_096;

    private static final long INPUT_BYTES_MAX = 32 << 20;

    private final Self self;
    private final HostClock clock;
    private final PeerNumbers numbers;
    private final LinkTraffic traffic = new LinkTraffic();
    private final SessionBook book;
    private final Peer peer;
    private final LiveHost host;
    private volatile @Nullable Link link;

    private LivePeer(Self self, Ports ports, SessionBook book) {
        this.self = self;
        this.clock = ports.clock();
        this.book = book;
        this.numbers = new PeerNumbers(self.identity().peerId(), NUMBERS_MAX);
        Recorder recorder = ports.recorder();
        RecordedPorts recorded = recorder == null ? RecordedPorts.unrecorded() : recorder.ports();
        this.peer = new Peer(self.setup(recorded, numbers, ports.compute(), ports.store(), book.ofLedger()), book);
        Machine machine = recorder == null ? peer : recorder.recorded(peer, peer::fingerprint);
        this.host = LiveHost.start(
                new LiveHost.Setup(
                        "peer " + self.identity().peerId().toHex().substring(0, 8),
                        PeerNumbers.SELF,
                        HostLimits.DEFAULT,
                        INPUTS_MAX,
                        INPUT_BYTES_MAX,
                        clock,
                        ports.journal(),
                        new LinkCarrier(numbers, () -> link, traffic::countSent),
                        ports.listener()),
                ports.journal() instanceof JointJournal joint ? joint.committing(machine) : machine);
    }

    /**
     * Starts a peer from its journal, without a link: what it sends is lost.
     *
     * @param book is told what becomes of its sessions
     * @throws RuntimeException of the journal, if it cannot be read
     */
    public static LivePeer start(Self self, Ports ports, SessionBook book) {
        return new LivePeer(self, ports, book);
    }

    /** The time by which the peer goes. */
    public long nowMillis() {
        return Math.floorDiv(clock.wallNanos(), 1_000_000);
    }

    /**
     * Gives the peer its link.
     *
     * @param open begins to carry messages, and tells the listener what comes
     */
    public <L extends Link> L connect(Function<LinkListener, L> open) {
        HeldListener listener = new HeldListener(new Received());
        L opened = open.apply(listener);
        link = opened;
        listener.release();
        return opened;
    }

    /** See {@link ChainArchive#warning}. */
    public Optional<String> archiveWarning() {
        return ChainArchive.warning(self.chain());
    }

    /** The terms with which it was started. */
    public NetworkTerms terms() {
        return self.terms();
    }

    /** What has become of its sessions. */
    public SessionBook book() {
        return book;
    }

    /** Gives the peer a command of its owner; whether there was room for it. */
    public boolean command(SessionCommand command) {
        return command(command.toInput());
    }

    /** The same for any command. */
    public boolean command(Input.Command input) {
        return host.command(input.name(), input.argument());
    }

    /** Looks at the peer between two inputs. */
    public <T> CompletableFuture<T> look(Function<Peer, T> question) {
        return host.look(() -> question.apply(peer));
    }

    /** See {@link LiveHost#lookWhenSynced}. */
    public <T> CompletableFuture<T> lookWhenSynced(Function<Peer, T> question) {
        return host.lookWhenSynced(() -> question.apply(peer));
    }

    public LinkTraffic traffic() {
        return traffic;
    }

    /** See {@link LiveHost#heldMessages}. They are not yet counted in {@link #traffic}. */
    public CompletableFuture<Integer> heldMessages() {
        return host.heldMessages();
    }

    /** Inputs that wait. */
    public int waitingInputs() {
        return host.waitingInputs();
    }

    /** Finishes what has arrived and stops. */
    @Override
    public void close() {
        host.close();
        disconnect();
    }

    private void disconnect() {
        Link carrying = link;
        if (carrying != null) {
            carrying.close();
        }
    }

    /** Stops at once, as in a crash. */
    public void halt() {
        host.halt();
        disconnect();
    }

    private final class Received implements LinkListener {
        @Override
        public void received(PeerId from, byte[] message) {
            traffic.countReceived(message);
            host.receive(numbers.number(from), message);
        }

        @Override
        public void joined(PeerId neighbour) {
            command(new PeerCommand.NeighbourJoined(neighbour).toInput());
        }

        @Override
        public void left(PeerId neighbour) {
            command(new PeerCommand.NeighbourLeft(neighbour).toInput());
        }
    }
}
