package io.omerta.node.peer;

import io.omerta.node.host.Carrier;
import io.omerta.node.host.HostClock;
import io.omerta.node.host.HostListener;
import io.omerta.node.host.LiveHost;
import io.omerta.node.link.Link;
import io.omerta.node.link.LinkListener;
import io.omerta.node.recording.RecordedPorts;
import io.omerta.node.recording.Recorder;
import io.omerta.node.recording.Replay;
import io.omerta.node.store.ChainArchive;
import io.omerta.node.store.ScratchFiles;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.Journal;
import io.omerta.protocol.health.BeaconPort;
import io.omerta.protocol.health.FollowedBeacons;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.NoEffects;
import io.omerta.protocol.money.MoneyChoices;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.money.node.MoneySetup;
import io.omerta.protocol.money.statement.StatementStorage;
import io.omerta.protocol.peer.AddressBook;
import io.omerta.protocol.peer.ChainRecovery;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.peer.PeerLimits;
import io.omerta.protocol.peer.PeerObserver;
import io.omerta.protocol.peer.Recall;
import io.omerta.protocol.peer.ReplayedPeer;
import io.omerta.protocol.peer.RestoredJournal;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.peer.v3.V3Setup;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.v3.node.TrustLimits;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One life of a peer on a host and a link. It may begin by listening: then a {@link ChainRecovery} runs in its place for a while.
 */
public final class LivePeer implements AutoCloseable {
    /**
     * What a peer is, apart from what it rests on.
     *
     * @param chain with which it began; the rest of its chain is in its journal
     * @param believedMicros whom it believes when it first has money of version 2, and for how much
     * @param rateMicros what an hour of its machines costs
     * @param provenMillis for how long it must have listened to a neighbour before that one becomes its witness
     * @param choices of its owner
     * @param storage where it keeps statements of protocol v2
     * @param memberMicros for how much it trusts a listed member under protocol v3
     */
    public record Self(
            NodeIdentity identity,
            Chain chain,
            NetworkTerms terms,
            PeerLimits limits,
            SortedMap<PeerId, Long> believedMicros,
            long rateMicros,
            long provenMillis,
            MoneyChoices choices,
            StatementStorage storage,
            long memberMicros) {
        /** With statements on the heap. */
        public Self(
                NodeIdentity identity,
                Chain chain,
                NetworkTerms terms,
                PeerLimits limits,
                SortedMap<PeerId, Long> believedMicros,
                long rateMicros,
                long provenMillis,
                MoneyChoices choices) {
            this(
                    identity,
                    chain,
                    terms,
                    limits,
                    believedMicros,
                    rateMicros,
                    provenMillis,
                    choices,
                    StatementStorage.HEAP,
                    TrustLimits.ofAdmission(rateMicros));
        }

        /** With the default choices. */
        public Self(
                NodeIdentity identity,
                Chain chain,
                NetworkTerms terms,
                PeerLimits limits,
                SortedMap<PeerId, Long> believedMicros,
                long rateMicros,
                long provenMillis) {
            this(identity, chain, terms, limits, believedMicros, rateMicros, provenMillis, MoneyChoices.DEFAULT);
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

        /** The same with the ledger of protocol v3 as it was when the recording began. */
        public Replay.Subject replayed(RecordedPorts ports, PeerObserver observer, Store store) {
            Peer peer = new Peer(
                    setup(ports, new PeerNumbers(identity.peerId(), 1), NoMachines.INSTANCE, store, V3Observer.NONE),
                    observer);
            return new Replay.Subject(peer, peer::fingerprint);
        }

        /** The same peer, with scratch files that can be closed. */
        public Self using(ScratchFiles files) {
            return new Self(
                    identity,
                    chain,
                    terms,
                    limits,
                    believedMicros,
                    rateMicros,
                    provenMillis,
                    choices,
                    files.track(storage),
                    memberMicros);
        }

        /** The time that a peer with this journal has written last. */
        public long lastWrittenMillis(List<byte[]> journal) {
            try (ScratchFiles files = new ScratchFiles()) {
                return writtenMillis(using(files).past(journal));
            }
        }

        /** The peer as a journal has left it, to be looked at. */
        public Peer past(List<byte[]> journal) {
            Peer past = new Peer(apart(), PeerObserver.none());
            past.on(0, new Input.Start(journal), new NoEffects());
            return past;
        }

        /**
         * A journal that leads to the same chain, and to no session: what is left of a peer that may have forgotten something. As of
         * when it was last written: no clock is trusted for that.
         */
        public List<byte[]> restored(List<byte[]> journal) {
            return RestoredJournal.of(apart(), lastWrittenMillis(journal) * 1_000_000, journal, List.of());
        }

        /** See {@link RestoredJournal#trusting}. */
        public List<byte[]> trusting(List<byte[]> journal, PeerId inviter, long nowMillis) {
            return RestoredJournal.trusting(apart(), nowMillis * 1_000_000, journal, inviter);
        }

        /** For work on a journal: without a recording, neighbours or machines. */
        public Peer.Setup apart() {
            return setup(
                    RecordedPorts.unrecorded(), new PeerNumbers(identity.peerId(), NUMBERS_MAX), NoMachines.INSTANCE);
        }

        /** Only under protocol v3. */
        public V3Setup ledgerOn(Store store) {
            Reader reader = new Reader(terms.network(), identity.hasher(), identity.verifier());
            return V3Setup.of(reader, store, Objects.requireNonNull(terms.v3()).founder(), rateMicros)
                    .withIntroduced(believedMicros)
                    .withForgivenPercent(choices.forgivenPercent())
                    .withMemberTrustMicros(memberMicros);
        }

        /** The ledger of protocol v3 is not in the journal, so this peer's is empty. */
        Peer.Setup setup(RecordedPorts ports, AddressBook numbers, ComputePort compute) {
            return setup(ports, numbers, compute, new HeapStore(), V3Observer.NONE);
        }

        Peer.Setup setup(
                RecordedPorts ports, AddressBook numbers, ComputePort compute, Store store, V3Observer observer) {
            NetworkTerms.FirstBeacon first = terms.start();
            NetworkTerms.Metered metered = terms.metered();
            Peer.Setup ofVersion1 = new Peer.Setup(
                    identity,
                    chain,
                    terms.transactions(),
                    ports.addresses(numbers),
                    terms.grantsMicros(),
                    ports.compute(compute),
                    first == null ? BeaconPort.none() : new FollowedBeacons(first.beacon(), first.anchorChain()),
                    limits);
            if (terms.v3() != null) {
                return ofVersion1.with(ledgerOn(store).withObserver(observer));
            }
            return metered == null
                    ? ofVersion1
                    : ofVersion1.with(MoneySetup.ofNode(metered.money(), believedMicros, rateMicros, choices)
                            .withCarried(metered.carried())
                            .withStorage(storage)
                            .withProvenSeconds(provenMillis / 1_000));
        }
    }

    /**
     * What a peer rests on.
     *
     * @param recorder takes all inputs, or null
     * @param store holds the ledger of protocol v3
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

    /**
     * How a peer begins that asks its neighbours first.
     *
     * @param isCopy whether its disk may have been put back to an earlier state
     * @param isClockConfirmed whether it may sign by its clock
     * @param begun is told on a thread of its own when the peer has begun to act
     * @param forked is told so when it must not, because others know another history of it
     */
    public record Caution(
            boolean isCopy,
            ChainRecovery.Patience patience,
            BooleanSupplier isClockConfirmed,
            Consumer<ChainRecovery> begun,
            Consumer<ChainRecovery> forked) {}

    /** Peers whose numbers are remembered. */
    private static final int NUMBERS_MAX = 1 << 16;

    /** Commands that wait until the peer may act. */
    private static final int COMMANDS_MAX = 256;

    private final Self self;
    private final Ports ports;
    private final PeerNumbers numbers;
    private final Carrier carrier;
    private final LinkTraffic traffic = new LinkTraffic();
    private final SessionBook book;
    private final Lives lives;
    private final PaymentHistory payments = new PaymentHistory();

    // Both are guarded by this object.
    private final Set<PeerId> neighbours = new LinkedHashSet<>();
    private final List<Input.Command> waiting = new ArrayList<>();

    /** Held while the peer begins to act: it cannot end meanwhile. */
    private final Object beginning = new Object();

    /** Completes when the acting peer has taken over from the listening one. */
    private final CompletableFuture<Void> acts = new CompletableFuture<>();

    /** Whether the listening peer must not be read any more; guarded by that peer. */
    private boolean isPastRetired;

    private volatile Life life;
    private volatile @Nullable Link link;
    private boolean ended;

    private LivePeer(Self self, Ports ports, SessionBook book, @Nullable Caution caution) {
        this.self = self;
        this.ports = ports;
        this.book = book;
        this.numbers = new PeerNumbers(self.identity().peerId(), NUMBERS_MAX);
        this.carrier = new LinkCarrier(numbers, () -> link, traffic::countSent);
        this.lives = new Lives(self, ports, book, numbers, carrier);
        this.life = caution == null
                ? lives.acting()
                : lives.listening(caution, (recovery, replayed) -> conclude(recovery, replayed, caution));
    }

    /**
     * Starts a peer from its journal, without a link: what it sends is lost.
     *
     * @param book is told what becomes of its sessions
     * @throws RuntimeException of the journal, if it cannot be read
     */
    public static LivePeer start(Self self, Ports ports, SessionBook book) {
        return new LivePeer(self, ports, book, null);
    }

    /**
     * Starts a peer that signs nothing until its neighbours have told it how far they know its chain. Until then it can be looked
     * at, and commands wait.
     *
     * @throws RuntimeException of the journal, if it cannot be read
     */
    public static LivePeer start(Self self, Ports ports, SessionBook book, Caution caution) {
        return new LivePeer(self, ports, book, caution);
    }

    /** The time of a peer's last block or, if that is later, the one to which its books have come. */
    public static long writtenMillis(Peer peer) {
        long books = peer.money().map(PeerLedger::nowSeconds).orElse(0L);
        return Math.max(peer.chain().head().timeMillis(), 1_000 * books);
    }

    /** The neighbours have told what they know. */
    private void conclude(ChainRecovery recollection, ReplayedPeer replayed, Caution caution) {
        life.host().close();
        if (recollection.state() == ChainRecovery.State.FORKED) {
            caution.forked().accept(recollection);
            return;
        }
        try {
            synchronized (beginning) {
                if (!ended) {
                    begin(recollection, replayed);
                    caution.begun().accept(recollection);
                }
            }
        } catch (RuntimeException | Error e) { // there is no other thread that would tell
            acts.completeExceptionally(e);
            ports.listener().failed(e);
        }
    }

    private void begin(ChainRecovery recollection, ReplayedPeer replayed) {
        Life past = life;
        boolean handsOver = lives.handsOver(recollection, replayed);
        if (handsOver) {
            retire(past);
        }
        Life next =
                handsOver ? lives.takingOver(recollection, replayed, past.files()) : lives.actingAfter(recollection);
        synchronized (this) {
            life = next;
            neighbours.forEach(peer -> tell(new PeerCommand.NeighbourJoined(peer).toInput()));
            waiting.forEach(this::tell);
            waiting.clear();
        }
        acts.complete(null);
        if (!handsOver) {
            retire(past);
            past.files().close();
        }
    }

    private void retire(Life past) {
        synchronized (past.peer()) {
            isPastRetired = true;
        }
    }

    /** The time by which the peer goes. */
    public long nowMillis() {
        return lives.nowMillis();
    }

    /** Why the peer takes part in nothing yet, in words; empty if it does. */
    public Optional<ChainRecovery.State> listening() {
        return Optional.ofNullable(life.recollection()).map(ChainRecovery::state);
    }

    /** Whether it listens because it may have forgotten something that it has signed. */
    public boolean listensAsCopy() {
        ChainRecovery recollection = life.recollection();
        return recollection != null && recollection.isCopy();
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

    /** Whether the sessions that it begins are of version 2. */
    public boolean isMetered() {
        return self.terms().metered() != null;
    }

    /** See {@link ChainArchive#warning}. */
    public Optional<String> archiveWarning() {
        return ChainArchive.warning(self.chain());
    }

    /** The terms with which it was started. */
    public NetworkTerms terms() {
        return self.terms();
    }

    /** Prepares a gift from this peer. */
    public Gift gift(PeerId receiver, long micros) {
        return Gift.of(self.identity().peerId(), receiver, micros);
    }

    /** What has become of its sessions. */
    public SessionBook book() {
        return book;
    }

    /** Gives the peer a command of its owner; whether there was room for it. */
    public boolean command(SessionCommand command) {
        return command(command.toInput());
    }

    /** Any command of the owner. It waits while the peer listens. */
    public synchronized boolean command(Input.Command input) {
        if (life.recollection() == null) {
            return tell(input);
        }
        return waiting.size() < COMMANDS_MAX && waiting.add(input);
    }

    /** Sets for how much a peer is believed; false if this one does not act yet, or has no room for the command. */
    public synchronized boolean trust(PeerId other, long micros) {
        return life.recollection() == null && tell(new PeerCommand.Trust(other, micros).toInput());
    }

    private boolean tell(Input.Command input) {
        return life.host().command(input.name(), input.argument());
    }

    /** Looks at the peer between two inputs. */
    public <T> CompletableFuture<T> look(Function<Peer, T> question) {
        Life now = life;
        CompletableFuture<T> answer = now.host().look(() -> now.answer(question));
        return now.recollection() == null
                ? answer
                : answer.exceptionallyCompose(failure -> lookWithoutHost(now, question));
    }

    /** Between listening and acting no host runs. */
    private <T> CompletableFuture<T> lookWithoutHost(Life past, Function<Peer, T> question) {
        synchronized (past.peer()) {
            if (!isPastRetired) {
                return CompletableFuture.completedFuture(question.apply(past.peer()));
            }
        }
        return acts.thenCompose(begun -> look(question));
    }

    /** See {@link LiveHost#lookWhenSynced}. Fails while the peer listens. */
    public <T> CompletableFuture<T> lookWhenSynced(Function<Peer, T> question) {
        Life now = life;
        return now.recollection() == null
                ? now.host().lookWhenSynced(() -> now.answer(question))
                : CompletableFuture.failedFuture(new IllegalStateException("the peer does not act yet"));
    }

    public PaymentHistory payments() {
        return payments;
    }

    public LinkTraffic traffic() {
        return traffic;
    }

    /** See {@link LiveHost#heldMessages}. They are not yet counted in {@link #traffic}. */
    public CompletableFuture<Integer> heldMessages() {
        return life.host().heldMessages();
    }

    /** Inputs that wait. */
    public int waitingInputs() {
        return life.host().waitingInputs();
    }

    /** Finishes what has arrived and stops. */
    @Override
    public void close() {
        end().close();
        life.files().close();
        disconnect();
    }

    private LiveHost end() {
        synchronized (beginning) {
            ended = true;
            return life.host();
        }
    }

    private void disconnect() {
        Link carrying = link;
        if (carrying != null) {
            carrying.close();
        }
    }

    /** Stops at once, as in a crash. */
    public void halt() {
        end().halt();
        life.files().close();
        disconnect();
    }

    private final class Received implements LinkListener {
        @Override
        public void received(PeerId from, byte[] message) {
            Life now = life;
            traffic.countReceived(message);
            int sender = numbers.number(from);
            if (now.recollection() == null && Recall.isQuestion(message)) {
                now.host()
                        .serve(
                                sender,
                                () -> carrier.send(
                                        sender, Recall.of(now.peer(), from).toFrame()));
            } else {
                now.host().receive(sender, message);
            }
        }

        @Override
        public void joined(PeerId peer) {
            synchronized (LivePeer.this) {
                neighbours.add(peer);
                tell(new PeerCommand.NeighbourJoined(peer).toInput());
            }
        }

        @Override
        public void left(PeerId peer) {
            synchronized (LivePeer.this) {
                neighbours.remove(peer);
                tell(new PeerCommand.NeighbourLeft(peer).toInput());
            }
        }
    }
}
